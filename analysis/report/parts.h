// SPDX-License-Identifier: GPL-2.0-only
// The building blocks of documents, under their short names.
#pragma once

#include "analysis/output/charts.h"
#include "analysis/output/document.h"

namespace etcdlab::report
{

using output::Bar;
using output::BarGroup;
using output::Bars;
using output::BarsPart;
using output::Chart;
using output::ChartPart;
using output::ChartSeries;
using output::ColumnsPart;
using output::CommandPart;
using output::Document;
using output::DrawingPart;
using output::Field;
using output::FieldsPart;
using output::Indented;
using output::NextQuestion;
using output::Part;
using output::Rows;
using output::ScreenOnly;
using output::Section;
using output::TablePart;
using output::TextPart;

} // namespace etcdlab::report
