# SPDX-License-Identifier: GPL-2.0-only
# The C++ files that Markdown shows, written below the directory `to`. Each names its path in its first line: // PATH
/^```cpp$/ {
    getline
    if ($1 != "//") next # only an excerpt
    file = to "/" $2
    directory = file
    sub(/\/[^\/]*$/, "", directory)
    system("mkdir -p '" directory "'")
    print >file
    next
}
/^```$/ { file = "" }
file != "" { print >file }
