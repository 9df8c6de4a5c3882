// SPDX-License-Identifier: GPL-2.0-only
// Draws clusters, and plays films of what happens on them (analysis/ladder/film.h).
"use strict";
(() => {
  const filled = (element, attributes, children) => {
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
    element.append(...children);
    return element;
  };
  const svg = (tag, attributes = {}, ...children) => filled(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
  const html = (tag, attributes = {}, ...children) => filled(document.createElement(tag), attributes, children);
  const button = (text, press) => {
    const made = html("button", { type: "button" }, text);
    made.addEventListener("click", press);
    return made;
  };
  const short = (ms) => String(Number(ms.toPrecision(4)));

  // A cluster as a drawing. `place` moves a node with its links, `lead` marks the leader.
  const drawMap = ({ nodes, links }) => {
    const spots = new Map();
    const lines = links.map(({ ends, rtt_ms }) => {
      const line = { ends, path: svg("path", { class: "link" }), label: svg("text", { class: "delay", "text-anchor": "middle" }, short(rtt_ms)) };
      line.group = svg("g", {}, line.path, line.label);
      return line;
    });
    const circles = new Map(nodes.map(({ name, role }) => {
      const text = (style, y, words) => svg("text", { class: style, "text-anchor": "middle", y }, words);
      return [name, { role, group: svg("g", { class: "spot" }, svg("circle", { r: 24 }), text("name", 5, name), text("role", 42, "")) }];
    }));
    const place = (name, spot) => {
      spots.set(name, spot);
      circles.get(name).group.setAttribute("transform", `translate(${spot.x},${spot.y})`);
      for (const { ends, path, label } of lines) {
        const [a, b] = ends.map((end) => spots.get(end));
        if (!ends.includes(name) || !a || !b) continue;
        path.setAttribute("d", `M${a.x} ${a.y}L${b.x} ${b.y}`);
        label.setAttribute("x", a.x + (b.x - a.x) * 0.42); // not in the middle, where lines cross
        label.setAttribute("y", a.y + (b.y - a.y) * 0.42 - 4);
      }
    };
    const lead = (leader) => circles.forEach(({ role, group }, name) => {
      const [circle, label, below] = group.children;
      circle.setAttribute("class", name === leader ? "leader" : "node");
      label.setAttribute("class", name === leader ? "leads" : "name");
      below.textContent = name === leader ? "leader" : role === "leader" ? "" : role;
    });
    const drawing = svg("svg", { class: "cluster" }, ...lines.map(({ group }) => group), ...[...circles.values()].map(({ group }) => group));
    // Leaves out what is empty around the nodes.
    const crop = () => {
      const ends = (axis) => [Math.min, Math.max].map((pick) => pick(...[...spots.values()].map((spot) => spot[axis])));
      const [[left, right], [top, bottom]] = [ends("x"), ends("y")];
      drawing.setAttribute("viewBox", `${left - 60} ${top - 40} ${right - left + 120} ${bottom - top + 90}`);
    };
    nodes.forEach(({ name, x, y }) => place(name, { x, y }));
    lead(nodes.find(({ role }) => role === "leader")?.name);
    crop();
    return { drawing, circles, spots, lead };
  };

  // What a film consists of, in order: messages, syncs, and changes of the leader.
  const scenesOf = ({ messages, syncs, events }) => [
    ...messages.map((message) => ({ from: message.sent_ms, to: message.arrived_ms, where: `${message.from} to ${message.to}`, what: `${message.name}, ${message.bytes} bytes`, message })),
    ...syncs.map((sync) => ({ from: sync.begin_ms, to: sync.end_ms, where: sync.node, what: sync.name, sync })),
    ...events.map((event) => ({ from: event.ms, to: event.ms, where: event.node, what: event.says, event })),
  ].sort((a, b) => a.from - b.from || a.to - b.to);

  // A film with its controls, and the ladder beside it in step.
  const film = (data) => {
    const map = drawMap(data);
    const scenes = scenesOf(data);
    const end = Math.max(data.request.latency_ms, ...scenes.map(({ to }) => to));
    const marks = [...new Set([0, ...scenes.flatMap(({ from, to }) => [from, to]), end])].sort((a, b) => a - b);
    const first = data.nodes.find(({ role }) => role === "leader")?.name;
    for (const scene of scenes.filter(({ message }) => message)) {
      scene.dot = svg("g", { class: "message", visibility: "hidden" }, svg("circle", { r: 6 }), svg("text", { x: 9, y: -6 }, scene.message.name));
      map.drawing.append(scene.dot);
    }

    const time = html("input", { type: "range", min: 0, max: end, step: "any", value: 0, "aria-label": "time, ms" });
    const clock = html("output", {});
    const says = html("p", { "aria-live": "polite" });
    const rows = scenes.map(({ from, to, where, what }) => {
      const row = html("tr", { tabindex: 0 }, ...[short(from), short(to)].map((text) => html("td", { class: "number" }, text)), html("td", {}, where), html("td", {}, what));
      row.addEventListener("click", () => show(from));
      row.addEventListener("keydown", ({ key }) => key === "Enter" && show(from));
      return row;
    });
    const show = (now) => {
      time.value = now;
      clock.textContent = `${now.toFixed(1)} of ${short(end)} ms`;
      let leader = first;
      const syncing = new Set();
      scenes.forEach(({ from, to, message, sync, event, dot, what }, i) => {
        const on = from <= now && (now < to || now === from);
        rows[i].toggleAttribute("aria-current", on);
        if (sync && on) syncing.add(sync.node);
        if (event && from <= now) {
          leader = event.node;
          says.textContent = `${short(from)} ms: ${what}`;
        }
        if (!message) return;
        dot.setAttribute("visibility", on ? "visible" : "hidden");
        const [a, b] = [message.from, message.to].map((node) => map.spots.get(node));
        const way = to > from ? (now - from) / (to - from) : 0;
        dot.setAttribute("transform", `translate(${a.x + (b.x - a.x) * way},${a.y + (b.y - a.y) * way})`);
      });
      if (!scenes.some(({ event, from }) => event && from <= now)) says.textContent = "";
      map.lead(leader);
      map.circles.forEach(({ group }, name) => group.classList.toggle("syncing", syncing.has(name)));
      const current = rows.find((row) => row.hasAttribute("aria-current"));
      if (current) list.scrollTop = current.offsetTop - list.clientHeight / 2;
    };

    const seconds = html("select", { "aria-label": "length of the film" }, ...[10, 30, 90].map((span) => html("option", { value: span }, `in ${span} s`)));
    let last = null; // when the film runs: the last frame's time
    const frame = (at) => {
      if (last === null) return;
      const now = Math.min(Number(time.value) + ((at - last) * end) / (1000 * seconds.value), end);
      last = at;
      show(now);
      if (now === end) pause();
      else requestAnimationFrame(frame);
    };
    const pause = () => {
      last = null;
      start.textContent = "Play";
    };
    const start = button("Play", () => {
      if (last !== null) return pause();
      if (Number(time.value) >= end) show(0);
      start.textContent = "Pause";
      last = performance.now();
      requestAnimationFrame(frame);
    });
    const step = (next) => () => {
      pause();
      if (next !== undefined && next() !== undefined) show(next());
    };
    time.addEventListener("input", () => show(Number(time.value)));
    const controls = html("p", { class: "controls" }, start,
      button("Step back", step(() => marks.findLast((mark) => mark < Number(time.value)))),
      button("Step", step(() => marks.find((mark) => mark > Number(time.value)))), seconds, time, clock);
    const heads = ["sent, ms", "arrived", "where", "what"].map((text) => html("th", { scope: "col" }, text));
    const list = html("div", { class: "scenes" }, html("table", {}, html("thead", {}, html("tr", {}, ...heads)), html("tbody", {}, ...rows)));
    show(0);
    return html("figure", { class: "film" }, map.drawing, controls, says, list, html("p", {}, data.clock ? `${data.clock}.` : ""));
  };

  for (const data of document.querySelectorAll("script.film")) data.parentElement.append(film(JSON.parse(data.textContent)));
})();
