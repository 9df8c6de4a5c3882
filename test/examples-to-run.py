# SPDX-License-Identifier: GPL-2.0-only
# The examples that ns-3's test.py runs where etcdlab is a module of an ns-3 tree: name, whether to run it, whether in valgrind.
cpp_examples = [
    ("seed-topology", "True", "True"),
    ("etcdlab-thesis", "True", "True"),
    ("etcdlab-thesis --proxy", "True", "False"),
    ("etcdlab-dumbbell", "True", "False"),
    ("etcdlab-wifi", "True", "False"),
    ("etcdlab-helm", "True", "False"),
    ("etcdlab-traces", "True", "True"),
]
python_examples = []
