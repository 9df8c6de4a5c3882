# SPDX-License-Identifier: GPL-2.0-only
# Lists the attributes and trace sources in the output of `etcdlab schema --attributes`, with their classes and types.
/^## / { class = $2 }
/^\| `/ { print class, $2, $4 }
