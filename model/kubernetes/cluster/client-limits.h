// SPDX-License-Identifier: GPL-2.0-only
// client-go's rate limit, and the credentials of a controller.
#pragma once

#include "model/kubernetes/api-calls.h"

#include <deque>
#include <memory>
#include <string>

namespace etcdlab::kube
{

/// A bucket of tokens (client-go util/flowcontrol/throttle.go, golang.org/x/time/rate).
class TokenBucket
{
  public:
    /// @param rate tokens per second; 0: no limit
    TokenBucket(double rate, int burst);

    /// Take a token. @return how long to wait for it
    Duration Take();

  private:
    double m_rate;
    double m_burst;
    double m_tokens;
    Duration m_last{0};
};

struct ClientLimits
{
    double rate = 0; //!< requests per second; 0: no limit
    int burst = 0;
    /// A controller's service account; empty: none. The client first reads the account and asks for
    /// a token (1.20 controller-manager clientbuilder/client_builder_dynamic.go).
    std::string credentials;
};

/// A client that keeps these limits. Watches and the requests for credentials are not limited.
std::unique_ptr<ApiClient> LimitClient(std::unique_ptr<ApiClient> client, ClientLimits limits);

} // namespace etcdlab::kube
