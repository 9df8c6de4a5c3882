# SPDX-License-Identifier: GPL-2.0-only
"""Runs and sweeps of etcdlab, the etcd cluster simulator. This package calls the program and reads its results."""
from .figures import figure_data
from .program import EtcdlabError, EtcdlabWarning
from .result import Result, metrics, run
from .sweeps import load, sweep

__all__ = ["EtcdlabError", "EtcdlabWarning", "Result", "figure_data", "load", "metrics", "run", "sweep"]
