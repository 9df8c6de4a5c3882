# SPDX-License-Identifier: GPL-2.0-only
"""The data of the figures that `etcdlab plot` draws, as tables."""
import json
import os
import warnings
from collections.abc import Mapping, Sequence
from typing import Any

import pandas

from .program import EtcdlabError, EtcdlabWarning, as_json, call


def _selections(option: str, values: Mapping[str, Any] | None) -> list[str]:
    return [f"--{option}={name}={value if isinstance(value, str) else as_json(value)}"
            for name, value in (values or {}).items()]


def figure_data(file: str | os.PathLike[str], y: str | Sequence[str] = (), *, x: str | None = None,
                along: str | None = None, ratio_to: Mapping[str, Any] | None = None,
                difference_from: Mapping[str, Any] | None = None, cdf: str | None = None,
                heat_map: str | None = None, only: Mapping[str, Any] | None = None) -> pandas.DataFrame:
    """Return a row for each point of a figure. The arguments are the options of `etcdlab plot`.

    file: a sweep's database, such as `attrs["file"]` of a table from `sweep`
    ratio_to, difference_from: the baseline, such as `{"route": "proxy"}`
    cdf: a metric, or "latency"
    """
    if isinstance(file, pandas.DataFrame):
        raise EtcdlabError('expected the path of a sweep file, such as runs.attrs["file"], found a data frame', 2)
    columns = {"x": x, "along": along, "cdf": cdf, "heat-map": heat_map}
    words = [f"--{option}={value}" for option, value in columns.items() if value]
    words += [f"--y={metric}" for metric in ([y] if isinstance(y, str) else y)]
    words += _selections("ratio-to", ratio_to) + _selections("difference-from", difference_from)
    figure = json.loads(call(["plot", os.path.abspath(file), "--json", *words, *_selections("only", only)]))
    for warning in figure["warnings"]:
        warnings.warn(EtcdlabWarning(warning["code"], warning["message"]), stacklevel=2)
    table = pandas.DataFrame(figure["rows"])
    return table.astype({column: float for column in table if table[column].isna().all()})
