// SPDX-License-Identifier: GPL-2.0-only
// How the files that commands generate begin. A command replaces only a file of the kind that it
// writes (model/base/output-file.h). The files of a run are in analysis/results/files/result-files.cc.
#pragma once

#include "model/base/output-file.h"

namespace etcdlab::output
{

/// A report, or the web app with a cluster or a lab.
inline const OutputKind HTML_PAGE =
    BeginsWith(R"(<!DOCTYPE html>\n<html lang="en"><head><meta charset="utf-8">\n)"
               R"(<meta name="viewport" content="width=device-width">\n<title>.*</title>\n)"
               R"(<style>\n[^<]*--ink:)");
inline const OutputKind LADDER_SVG = BeginsWith(R"(<svg [^>]* role="img" class="ladder" )");
inline const OutputKind PERFETTO_TRACE =
    BeginsWith(R"(\{"displayTimeUnit":"ms","traceEvents":\[\{"ph":"M","pid":1,"tid":1,)");
inline const OutputKind NETANIM_FILM =
    BeginsWith(R"(<anim ver="[^"]*" filetype="animation">\n<node .*\n<nu p="d" t="0" id="0" )");
inline const OutputKind REVIEW_JSON = BeginsWith(R"(\{\n  "answer": ".*\n  "why": ")");
inline const OutputKind MEASURED_JSON = BeginsWith(
    R"(\{\n  "description": "(Values measured on the cluster|What the members' pages showed)\.",)");
inline const OutputKind VALIDATION_PAGE =
    BeginsWith(R"(# Validation data\n\nThis page compares |Calibration on links without delay: )");
inline const OutputKind FIGURE_DATA = BeginsWith("panel,line,x,");
inline const OutputKind SLURM_SCRIPT =
    BeginsWith(R"(#!/bin/sh\n#SBATCH --job-name=.*\n#SBATCH --comment="?etcdlab-)");
inline const OutputKind SWEEP_DATABASE = BeginsWith("SQLite format 3");

} // namespace etcdlab::output
