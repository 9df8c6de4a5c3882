// SPDX-License-Identifier: GPL-2.0-only
// The engine of a page that brings its own: what engine-worker.ts calls. Only emscripten compiles it (web-engine.cmake).
#ifdef __EMSCRIPTEN__
#include "analysis/app/server/explorer.h"
#include "analysis/app/server/page-scenario.h"

#include <emscripten.h>
#include <filesystem>
#include <fstream>

// clang-format off
EM_JS(void, Tell, (const char* line), { Module["tell"](UTF8ToString(line)); });
// clang-format on

/// Gives the engine a built-in lab. See LabsElement.
extern "C" void
InstallLab(const char* name, const char* text)
{
    const auto directory = std::filesystem::path("/share/etcdlab/labs") / name;
    std::filesystem::create_directories(directory);
    std::ofstream(directory / "lab.json") << text;
}

/// Answers as Explorer::Answer does. Each line goes to the function `tell` that the engine was made
/// with, the last one, too. Without path and question the answer is the page.
extern "C" void
Answer(const char* path, const char* question)
{
    static const etcdlab::app::Explorer explorer = [] {
        std::filesystem::create_symlink("/etcdlab", "/proc/self/exe"); // for ShippedDirectory
        return etcdlab::app::Explorer(etcdlab::app::FirstScenario({}));
    }();
    const auto answer = explorer.Answer({*question != 0, path, question},
                                        [](const std::string& line) { Tell(line.c_str()); });
    Tell(answer.body.c_str());
}
#endif
