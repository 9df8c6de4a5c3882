# SPDX-License-Identifier: GPL-2.0-only
# The Python package. Debian's Python has Debian's pandas.
set(run ETCDLAB=${program} PYTHONPATH=${PROJECT_SOURCE_DIR}/analysis/app/python /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/package.py)
etcdlab_script_test(Python system env ${run} Package Published)
etcdlab_script_test(PythonStudy slow env ${run} Study)
etcdlab_script_test(PythonWholeStudy packaging env WHOLE_STUDY=yes ${run} Study)
etcdlab_script_test(PythonByPip packaging ${CMAKE_CURRENT_SOURCE_DIR}/install.sh ${program})
