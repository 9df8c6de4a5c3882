// SPDX-License-Identifier: GPL-2.0-only
// etcdlab-client: a gRPC client of real etcd members. `etcdlab emulate` starts one on each client's node.
//
//     etcdlab-client SCENARIO NUMBER NAME=ADDRESS:PORT[=CERTIFICATE]...
//
// It prints "connected", waits for a line, prints "load" with the first request that counts, and at the end a line
// for each request (real-requests.h). Times are those of the monotonic clock, in ns.
#include "analysis/real/emulate/client/real-load.h"
#include "analysis/real/emulate/real-requests.h"
#include "helper/scenario/read-scenario.h"

#include <iostream>

namespace
{

using namespace etcdlab;
using namespace etcdlab::real;

RealEndpoint
ParseEndpoint(const std::string& text)
{
    const auto name = text.find('=');
    const auto certificate = text.find('=', name + 1);
    return {text.substr(0, name),
            text.substr(name + 1, certificate - name - 1),
            certificate == std::string::npos ? "" : text.substr(certificate + 1)};
}

Duration
SinceBoot(SteadyClock::time_point time)
{
    return std::chrono::duration_cast<Duration>(time.time_since_epoch());
}

/// A request for a member that never returns would wait for ever, and with it the emulation.
Scenario
WithDeadline(Scenario scenario)
{
    constexpr std::chrono::seconds MAX_BACKOFF{120}; // gRPC's connection backoff protocol
    if (scenario.client.timeout == Duration{0} && scenario.HasScheduledEvents())
    {
        scenario.client.timeout = scenario.LastScheduledEvent() + MAX_BACKOFF;
    }
    return scenario;
}

void
Print(const RealLoad& load)
{
    for (const auto& request : load.Requests())
    {
        const auto& answer = request.answer;
        const auto revision =
            answer.response ? std::visit([](const auto& response) { return response.revision; },
                                         *answer.response)
                            : 0;
        std::cout << RequestLine({.start = SinceBoot(request.start),
                                  .end = SinceBoot(answer.end),
                                  .operation = request.operation,
                                  .member = answer.member,
                                  .requestBytes = answer.requestBytes,
                                  .responseBytes = answer.responseBytes,
                                  .outcome = answer.outcome,
                                  .warmup = request.warmup,
                                  .write = request.write,
                                  .serializable = request.serializable,
                                  .revision = revision});
    }
}

} // namespace

int
main(int argc, char** argv)
{
    try
    {
        const auto scenario = WithDeadline(ReadScenarioFile(argv[1]));
        std::vector<RealEndpoint> endpoints;
        for (int i = 3; i < argc; ++i)
        {
            endpoints.push_back(ParseEndpoint(argv[i]));
        }
        boost::asio::io_context io;
        RealLoad load(io, scenario, std::stoull(argv[2]), endpoints);
        const auto work = boost::asio::make_work_guard(io);
        while (!load.IsReady())
        {
            io.run_one_for(std::chrono::milliseconds(10));
        }
        std::string line;
        std::cout << "connected" << std::endl;
        std::getline(std::cin, line);
        bool done = false;
        load.Begin([] { std::cout << "load" << std::endl; }, [&] { done = true; });
        const bool first = std::string(argv[2]) == "0"; // only its output is read meanwhile
        for (auto told = SteadyClock::now(); !done;)
        {
            io.run_one();
            if (first && SteadyClock::now() > told + std::chrono::milliseconds(250))
            {
                told = SteadyClock::now();
                std::cout << "ended " << load.Requests().size() << std::endl;
            }
        }
        Print(load);
        std::cout.flush();
        std::_Exit(
            0); // what is still open ends with the process, as it does in clients that are stopped
    }
    catch (const std::exception& error)
    {
        std::cerr << error.what() << "\n";
        return 1;
    }
}
