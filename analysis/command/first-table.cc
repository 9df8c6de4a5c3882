// SPDX-License-Identifier: GPL-2.0-only
// Prints only the thesis' comparison. It takes a third of the time to build, so
// scenarios/quickstart.sh builds it first.
#include "analysis/run/reproduce.h"

#include <exception>
#include <iostream>

int
main()
{
    try
    {
        etcdlab::Reproduce("results");
        return 0;
    }
    catch (const std::exception& error)
    {
        std::cerr << error.what() << "\n";
        return 1;
    }
}
