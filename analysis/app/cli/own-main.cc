// SPDX-License-Identifier: GPL-2.0-only
// Only `etcdlab::main` has this file. It identifies the user's code, so that results of two versions are not mixed.
#include "analysis/output/checksum.h"
#include "analysis/results/numbers/text.h"
#include "analysis/stored/own-program.h"

#include <cerrno>
#include <link.h>
#include <span>

namespace etcdlab::app
{

namespace
{

/// The notes of the executable. They include its build ID, which the linker computes from all its code.
std::string
ExecutableNotes()
{
    std::string notes;
    const auto collect = [](dl_phdr_info* object, std::size_t, void* text) {
        for (const auto& segment : std::span(object->dlpi_phdr, object->dlpi_phnum))
        {
            if (segment.p_type == PT_NOTE)
            {
                const auto address = object->dlpi_addr + segment.p_vaddr;
                // NOLINTNEXTLINE(performance-no-int-to-ptr): the loader gives addresses as numbers
                const auto* begin = reinterpret_cast<const char*>(address);
                static_cast<std::string*>(text)->append(begin, segment.p_memsz);
            }
        }
        return 1; // the executable comes first, and the libraries are not needed
    };
    dl_iterate_phdr(collect, &notes);
    return notes;
}

[[maybe_unused]] const auto& ownProgram =
    ThisProgram() = {ShellWord(program_invocation_name),
                     std::string(OWN_CODE_MARK) + output::HashOf(ExecutableNotes()).substr(0, 12)};

} // namespace

} // namespace etcdlab::app
