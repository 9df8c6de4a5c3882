# SPDX-License-Identifier: GPL-2.0-only
# Takes the files that first-table.cc needs out of ETCDLAB_PURE, ETCDLAB_SIMULATED and ETCDLAB_STUDIES, into lists whose names
# end with _FIRST. Quickstart compiles only these before it prints its table, and none of them twice. Where the table begins
# to need more, the linker names that.
set(needed
    "model/(base|raft|storage|simulator|client|proxy|proxy/target-policy|distribution|monitoring/exposition)/[^/]+"
    "model/etcd/.+" "model/monitoring/http-server"
    "model/transport/(grpc/|tcp/)?[^/]+" "model/transport/balancer/(round-robin|pick-first)" "model/workload/(workload|mix)"
    "helper/(plain-world|build-network|unreachable-members|etcd-cluster-helper|kv-client-helper|tcp-proxy-helper|topology/.+)"
    "helper/attribute-defaults"
    "analysis/results/numbers/text" "analysis/stored/reference" "analysis/closed-form/(closed-form|scenario-form|message-sizes|thesis-table)"
    # The reader of scenarios. It also checks their faults and profiles.
    "helper/scenario/(read-.+|.*document|layers|json-reader|leaf-reader|.*check.*|composed-names|modelled-versions|dependent-defaults)"
    "helper/scenario/(scenario|scenario-network|document-format|string-settings|migrate/.+|shipped|round-trips|trace-cells|distribution)"
    "model/fault/(fault-type|fault-traits|fault-checks|random-faults)" "model/kubernetes/(api/resource-type|profile/profile)")
string(JOIN "|" but csv-rows progress-line replay-log recorded-series exponential lognormal pareto
       target-policy/pinned target-policy/round-robin stacked)
foreach(part PURE SIMULATED STUDIES)
    foreach(pattern ${needed})
        set(files ${ETCDLAB_${part}})
        list(FILTER files INCLUDE REGEX "/${pattern}\\.cc$")
        list(APPEND ETCDLAB_${part}_FIRST ${files})
    endforeach()
    list(FILTER ETCDLAB_${part}_FIRST EXCLUDE REGEX "/(${but})\\.cc$")
    list(REMOVE_ITEM ETCDLAB_${part} ${ETCDLAB_${part}_FIRST})
endforeach()
