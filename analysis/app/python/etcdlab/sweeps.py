# SPDX-License-Identifier: GPL-2.0-only
"""Sweeps as tables. All results are stored in the sweep's database, so no run is simulated twice."""
import collections
import contextlib
import itertools
import json
import math
import os
import pathlib
import sqlite3
import sys
import warnings
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

import pandas

from .program import EtcdlabError, EtcdlabWarning, Scenario, as_json, call, found_from_anywhere, scenario_file, scratch
from .result import Result

Metric = str | Callable[[Result], Any]
"""The name or the path of a metric, as in plans, or a function of a run's result."""

Metrics = Mapping[str, Metric] | Sequence[str]
"""Metrics by column name, or the names of metrics, which then name their columns."""


def _by_column(metrics: Metrics | None) -> Mapping[str, Metric]:
    if isinstance(metrics, Mapping):
        return metrics
    return {name: name for name in ([metrics] if isinstance(metrics, str) else metrics or [])}


def _opened(file: str | os.PathLike[str]) -> "contextlib.closing[sqlite3.Connection]":
    return contextlib.closing(sqlite3.connect(f"{pathlib.Path(file).resolve().as_uri()}?mode=ro", uri=True))


def _function_of(metric: Metric) -> Callable[[Result], Any]:
    if not isinstance(metric, str):
        return metric
    text = metric
    if not text.startswith("/"):
        return lambda result: result.metrics[text]
    return lambda result: result.mean_at(text)


def _add_grid(runs: pandas.DataFrame, before: str) -> None:
    """If each axis is a list of values, add these as they were written, under the setting's own path."""
    design = json.loads(runs.attrs.get("design", "{}"))
    grids = [axis.get("grid", {}) for axis in design.get("axes", [])]
    axes = {path: values for grid in grids for path, values in grid.items() if isinstance(values, list)}
    if "where" not in design and len(axes) == len(grids) and all(len(grid) == 1 for grid in grids):
        points = list(itertools.product(*axes.values()))
        for i, path in enumerate(axes):
            if path not in runs:
                runs.insert(runs.columns.get_loc(before), path, [points[point][i] for point in runs["point"]])


def _figure(function: Callable[[Result], Any], result: Result) -> Any:
    try:
        return function(result)
    except KeyError as missing:
        return missing  # as the latency of reads where a point has none


def _add_figures(runs: pandas.DataFrame, database: sqlite3.Connection,
                 functions: Mapping[str, Callable[[Result], Any]]) -> None:
    columns: dict[str, list[Any]] = {name: [] for name in functions}
    for point, replication, status in zip(runs["point"], runs["replication"], runs["status"]):
        kept = database.execute("SELECT file, content FROM kept WHERE point = ? AND replication = ?",
                                (point, replication))
        result = Result(dict(kept.fetchall()))
        for name, function in functions.items():
            columns[name].append(_figure(function, result) if status == "ok" else None)
    for name, column in columns.items():
        missing = [value for value in column if isinstance(value, KeyError)]
        if missing and all(value is None or isinstance(value, KeyError) for value in column):
            warnings.warn(f"no run has the metric {name}, because none has the key {missing[0]}", stacklevel=4)
        runs.insert(runs.columns.get_loc("status"), name,
                    [None if isinstance(value, KeyError) else value for value in column])


def _read(file: str | os.PathLike[str], functions: Mapping[str, Callable[[Result], Any]],
          replications: int = sys.maxsize) -> pandas.DataFrame:
    try:
        with _opened(file) as database:
            facts = dict(database.execute("SELECT key, value FROM sweep").fetchall())
            rows = database.execute("SELECT * FROM runs WHERE replication < ? ORDER BY point, replication",
                                    (replications,))
            runs = pandas.DataFrame(rows.fetchall(), columns=[column[0] for column in rows.description])
            if "warnings" in functions and runs.columns[-1] == "warnings":
                runs = runs.rename(columns={"warnings": "warnings_2"})
            if functions:
                runs = runs.drop(columns=list(functions.keys() & json.loads(facts["metrics"]).keys()))
                _add_figures(runs, database, functions)
    except sqlite3.Error as error:
        raise EtcdlabError(f"{os.fspath(file)}: expected the results of a sweep: {error}", 2) from error
    runs.attrs.update(facts, file=os.fspath(file))
    return runs


def _warn_of(runs: pandas.DataFrame) -> set[str]:
    cells = runs.iloc[:, -1].dropna() if runs.columns[-1] != "scenario" else []  # files of 0.5.0 end there
    counts = collections.Counter(code for cell in cells for code in cell.split(",") if code)
    for code, count in counts.items():
        warnings.warn(EtcdlabWarning(code, f"{count} of {len(runs)} runs have this warning"), stacklevel=3)
    return set(counts)


def _warn_of_status(file: str | os.PathLike[str], reported: set[str]) -> None:
    try:
        found = json.loads(call(["export", "status", os.path.abspath(file)]))["warnings"]
    except EtcdlabError as error:  # reading the file needs no program
        warnings.warn(EtcdlabWarning("unchecked", f"the sweep may be incomplete: {error}"), stacklevel=3)
        return
    for warning in found:
        if warning["code"] not in reported:
            warnings.warn(EtcdlabWarning(warning["code"], warning["message"]), stacklevel=3)


def load(file: str | os.PathLike[str], metrics: Metrics | None = None) -> pandas.DataFrame:
    """Load a sweep's database, with one row per run. `attrs` has its plan, scenario, version and commit.

    metrics: additional columns, computed from the files that the sweep kept of each run
    """
    runs = _read(file, {name: _function_of(metric) for name, metric in _by_column(metrics).items()})
    _add_grid(runs, before="status")
    _warn_of_status(file, _warn_of(runs))
    return runs


def _progress(file: pathlib.Path, total: int, replications: int) -> Callable[[], None]:
    """Return a function that updates a progress line in a terminal or a notebook."""
    def show() -> None:
        with contextlib.suppress(sqlite3.Error), _opened(file) as database:  # the file is still being made
            ended = database.execute("SELECT count(*) FROM runs WHERE replication < ?", (replications,)).fetchone()[0]
            print(f"\r{min(ended, total)} of {total} runs", end="", flush=True)
    return show


def sweep(scenario: Scenario, grid: Mapping[str, Iterable[Any]] | None = None,
          metrics: Metrics | None = None,
          settings: Mapping[str, Any] | None = None, replications: int = 1, *, seed: int = 1,
          keep: Sequence[str] = ("summary", "requests"), out: str | os.PathLike[str] | None = None,
          jobs: int | None = None, progress: bool | None = None) -> pandas.DataFrame:
    """Simulate each combination of the grid's values, and return a row for each run.

    grid: lists of values, by a setting's path or by a variable such as "$distance". Without it, `scenario` is a
          plan's name or file, which has its own settings and seeds
    metrics: the names of metrics, or metrics by column name
    settings: settings for all points; a value may use the variables
    keep: the files to keep of each run, which metric functions can read
    out: the sweep's database, by default results/SCENARIO.python.db; runs that it contains are not simulated again
    progress: whether to show progress; by default it is shown in a terminal and in a notebook
    """
    options = ["--set-aside", "--allow-failed", *([f"--jobs={jobs}"] if jobs else [])]
    metrics = _by_column(metrics)
    if grid is None:
        if isinstance(scenario, Mapping) or settings or (replications, seed) != (1, 1):
            raise EtcdlabError("expected a grid, or a plan's name or file without settings, replications and seed", 2)
        file = pathlib.Path(out or f"results/{pathlib.Path(scenario).stem}.db")
        call(["sweep", found_from_anywhere(scenario), f"--out={file}", *options])
        return load(file, metrics)
    for path, values in grid.items():
        if isinstance(values, (str, Mapping)):
            raise EtcdlabError(f"grid: {path}: expected a list of values, found {values!r}", 2)
    axes = {path: list(values) for path, values in grid.items()}
    paths = {name: metric for name, metric in metrics.items() if isinstance(metric, str)}
    functions = {name: metric for name, metric in metrics.items() if not isinstance(metric, str)}
    with scratch() as name:
        directory = pathlib.Path(name)
        plan = {"scenario": scenario_file(scenario, directory), "settings": settings or {},
                "axes": [{"grid": {path: values}} for path, values in axes.items()],
                "metrics": paths or {"requests_ok": "/requests/ok"},
                "keep": keep, "replications": replications, "seed": seed}
        (directory / "plan.json").write_text(as_json(plan), encoding="utf-8")
        file = pathlib.Path(out or f"results/{pathlib.Path(str(plan['scenario'])).stem}.python.db")
        shows = progress if progress is not None else sys.stdout.isatty() or "ipykernel" in sys.modules
        show = _progress(file, math.prod(map(len, axes.values())) * replications, replications)
        call(["sweep", str(directory / "plan.json"), f"--out={file}", *options], show if shows else lambda: None)
    if shows:
        show()
        print()
    runs = _read(file, functions, replications)
    runs = runs.drop(columns=[name for name in json.loads(runs.attrs["metrics"])
                              if name not in metrics and name.removesuffix("_requests") not in paths])
    _add_grid(runs, before="point")
    failed = runs[runs["status"] != "ok"]
    if len(failed) > 0:
        warnings.warn(f"{len(failed)} of {len(runs)} runs did not succeed: {failed['message'].iloc[0]}", stacklevel=2)
    _warn_of(runs)
    return runs
