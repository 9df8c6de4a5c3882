# SPDX-License-Identifier: GPL-2.0-only
"""One run, and its results."""
import contextlib
import functools
import io
import json
import os
import pathlib
import warnings
from collections.abc import Iterator, Mapping
from typing import Any

import pandas

from .program import EtcdlabError, EtcdlabWarning, Scenario, as_json, call, scenario_file, scratch

# Names and errors stay texts, even "NA" or "1".
TEXT_COLUMNS = dict.fromkeys(["operation", "client", "member", "leader", "outcome"], str)


@functools.cache
def _metric_table() -> list[dict[str, Any]]:
    return list(json.loads(call(["list", "metrics", "--json"]))["result_metrics"])


def _escaped(key: str) -> str:
    """A key as part of a JSON pointer (RFC 6901)."""
    return key.replace("~", "~0").replace("/", "~1")


def metrics() -> pandas.DataFrame:
    """The table of metrics by name, with their labels, units and paths."""
    return pandas.DataFrame(_metric_table()).set_index("name")


class Result(Mapping[str, Any]):
    """A run's summary.json, as in `result["latency_ms"]["put"]["all"]["mean"]`, and its tables."""

    def __init__(self, files: Mapping[str, str]) -> None:
        self.files = files
        """The contents of the run's files, by name."""

    @functools.cached_property
    def summary(self) -> dict[str, Any]:
        return dict(json.loads(self._text("summary.json")))

    @functools.cached_property
    def requests(self) -> pandas.DataFrame:
        """One row per request, including warm-up requests."""
        return self.table("requests")

    @functools.cached_property
    def metrics(self) -> dict[str, float]:
        """Those of `etcdlab.metrics()` that the run has, as in `result.metrics["write_mean_ms"]`.

        They are means over the leaders if the scenario states none. The summary's own keys describe the slowest leader.
        """
        found = {}
        for metric in _metric_table():
            with contextlib.suppress(KeyError):
                found[metric["name"]] = self.mean_at(metric["path"])
        for name, values in self.summary.get("metrics", {}).items():
            found.update({f"{name}.{key}": self.mean_at(f"/metrics/{name}/{_escaped(key)}") for key in values})
        return found

    def mean_at(self, path: str) -> Any:
        """The value at a path such as "/latency_ms/put/all/p99", as the mean over the leaders if that is recorded."""
        if means := self.summary.get("mean_over_leaders"):
            name = next((metric["name"] for metric in _metric_table() if metric["path"] == path), path)
            if name in means:
                return means[name]
        value: Any = self.summary
        for part in path.split("/")[1:]:
            key = part.replace("~1", "/").replace("~0", "~")
            value = dict(enumerate(value))[int(key)] if isinstance(value, list) else value[key]
        return value

    def table(self, name: str) -> pandas.DataFrame:
        """Any table of the run: "members", "pods", …"""
        text = io.StringIO(self._text(f"{name}.csv"))
        return pandas.read_csv(text, dtype=TEXT_COLUMNS, keep_default_na=False, na_values=[""])

    def _text(self, file: str) -> str:
        if file not in self.files:
            raise EtcdlabError(f"this run has no {file}, only {', '.join(self.files)}; for a sweep, see `keep`")
        return self.files[file]

    def __getitem__(self, key: str) -> Any:
        return self.summary[key]

    def __iter__(self) -> Iterator[str]:
        return iter(self.summary)

    def __len__(self) -> int:
        return len(self.summary)

    def __repr__(self) -> str:
        return f"<run of {self['scenario']} with seed {self['seed']}: {', '.join(self)}>"


def run(scenario: Scenario, settings: Mapping[str, Any] | None = None, *, seed: int | None = None,
        out: str | os.PathLike[str] | None = None) -> Result:
    """Simulate a scenario.

    settings: values by path, as for `--set`: `{"links.api-e1.rtt": "20ms"}`
    out: a directory in which to keep the result files
    """
    changes = {**(settings or {}), **({} if seed is None else {"seed": seed})}
    sets = [f"--set={path}={value if isinstance(value, str) else as_json(value)}" for path, value in changes.items()]
    with scratch() as directory:
        results = pathlib.Path(out or pathlib.Path(directory) / "results")
        call(["run", scenario_file(scenario, pathlib.Path(directory)), *sets, f"--out={results}"])
        files = [file for file in results.iterdir() if file.suffix in (".json", ".csv")]
        result = Result({file.name: file.read_text(encoding="utf-8") for file in files})
    for warning in result.get("warnings", []):
        warnings.warn(EtcdlabWarning(warning["code"], warning["message"]), stacklevel=2)
    return result
