// SPDX-License-Identifier: GPL-2.0-only
// What ns-3 programs include as ns3/etcdlab-module.h. An ns-3 tree generates its own from this list.
#pragma once

#include "analysis/run/result-helper.h"
#include "analysis/run/run-scenario.h"
#include "helper/api-server-helper.h"
#include "helper/etcd-cluster-helper.h"
#include "helper/kubernetes-helper.h"
#include "helper/kv-client-helper.h"
#include "helper/program/fault-helper.h"
#include "helper/scenario/read-scenario.h"
#include "helper/tcp-proxy-helper.h"
#include "model/client/kv-client.h"
#include "model/etcd/member/etcd-member.h"
#include "model/proxy/tcp-proxy.h"
#include "model/transport/tcp/tcp-network.h"
#include "model/transport/tcp/wan-link.h"
