// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/emulate.h"

#include "analysis/output/text.h"
#include "analysis/real/emulate/emulated-result.h"
#include "analysis/real/emulate/process-faults.h"
#include "analysis/real/emulate/real-bulk.h"
#include "analysis/real/emulate/real-clients.h"
#include "analysis/real/emulate/real-control-plane.h"
#include "analysis/real/emulate/real-proxies.h"
#include "analysis/real/emulate/real-releases.h"
#include "analysis/real/emulate/stall-watch.h"
#include "analysis/real/import/http-get.h"
#include "analysis/run/link-traffic.h"
#include "analysis/run/logged-faults.h"
#include "helper/build-network.h"
#include "helper/fault-injector.h"
#include "helper/scenario/control-plane.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/file.h"
#include "model/simulator/clock.h"

#include <ns3/global-value.h>
#include <ns3/rng-seed-manager.h>
#include <ns3/simulator.h>
#include <ns3/string.h>

#include <atomic>
#include <future>
#include <sys/prctl.h>
#include <sys/utsname.h>

namespace etcdlab::real
{

namespace
{

using namespace std::chrono_literals;

/// Give ns-3's scheduler the machine's clock while this exists.
class RealTime
{
  public:
    RealTime()
    {
        Choose("ns3::RealtimeSimulatorImpl");
        prctl(PR_SET_TIMERSLACK, 1); // else each wait is 50 us too long
    }

    ~RealTime()
    {
        ns3::Simulator::Destroy();
        Choose("ns3::DefaultSimulatorImpl");
    }

    RealTime(const RealTime&) = delete;
    RealTime& operator=(const RealTime&) = delete;

  private:
    static void Choose(const std::string& simulator)
    {
        ns3::GlobalValue::Bind("SimulatorImplementationType", ns3::StringValue(simulator));
    }
};

class Emulation
{
  public:
    Emulation(const Scenario& scenario, const EmulationOptions& options)
        : m_scenario(scenario),
          m_options(options)
    {
        std::filesystem::remove_all(options.directory); // of an earlier run
        std::filesystem::create_directories(options.directory);
        WriteFileAtomically(options.directory / "scenario.json", EffectiveScenario(scenario));
        ns3::RngSeedManager::SetSeed(1);
        ns3::RngSeedManager::SetRun(scenario.seed);
        BuildNetwork(scenario, m_wan);
        if (!options.capture.empty())
        {
            m_wan.Capture(options.capture);
        }
        for (const auto& name : m_wan.Nodes())
        {
            if (m_wan.IsRouter(name))
            {
                continue;
            }
            std::ostringstream address;
            address << m_wan.GetAddress(name);
            m_hosts[name] = std::make_unique<Host>(name, address.str(), CongestionControl());
            m_wan.Attach(*m_hosts[name]);
            m_record.nodes[address.str()] = name;
        }
        if (scenario.kubernetes)
        {
            m_outside.emplace("clients", EmulatedWan::OUTSIDE_ADDRESS, CongestionControl());
            m_wan.AttachOutside(*m_outside,
                                scenario.ClientNodes(),
                                scenario.kubernetes->apiServer.componentLatency);
            m_controlPlane.emplace(
                scenario, m_hosts, *m_outside, options.programs, options.directory);
            m_releases.emplace(scenario, *m_outside);
        }
        m_conditions.emplace(m_wan, scenario.background, RealBulk(m_hosts));
        if (!scenario.faults.empty() || scenario.randomFaults)
        {
            MakeFaults();
        }
        utsname system{};
        uname(&system);
        m_record.facts = {.etcd = options.programs.version,
                          .kernel = system.release,
                          .congestionControl = CongestionControl(),
                          .kubernetes = options.programs.kubernetes};
    }

    RunResult Run()
    {
        ns3::Simulator::ScheduleNow([this] { m_record.start = std::chrono::steady_clock::now(); });
        auto conducted = std::async(std::launch::async, [this] {
            const Stop stop;
            Conduct();
        });
        m_wan.Run();
        conducted.get();
        if (m_faults)
        {
            for (const auto& failure : m_faultSite->Finish())
            {
                m_options.warn(failure);
            }
            m_record.faults = m_faults->GetLog();
            m_record.struck = LoggedFaults(m_scenario, m_faults.get());
            m_faultSite->AddErrorsTo(m_record.struck);
        }
        return MakeResult(m_scenario, m_record, m_cluster, m_wan);
    }

  private:
    /// Ends the simulation, whatever has ended the other thread's work.
    struct Stop
    {
        Stop() = default;
        Stop(const Stop&) = delete;
        Stop& operator=(const Stop&) = delete;

        ~Stop()
        {
            OnTheLinks([] { ns3::Simulator::Stop(); });
        }
    };

    /// Let ns-3's thread do something.
    static void OnTheLinks(std::function<void()> what)
    {
        ns3::Simulator::ScheduleWithContext(
            ns3::Simulator::NO_CONTEXT, ns3::Time(), std::move(what));
    }

    const char* CongestionControl() const
    {
        return m_scenario.transport == "tcp-bbr" ? "bbr" : "cubic";
    }

    /// The steps of a run, in a thread that may wait.
    void Conduct()
    {
        m_progress.Show("starting the members");
        m_cluster.Start();
        m_proxies.Start();
        m_scenario.kubernetes ? LoadThroughKubernetes() : LoadByClients();
        OnTheLinks([this] {
            CollectLines(m_wan, Now(), m_record.lines);
            m_conditions->End();
        });
        for (const auto& name : m_scenario.AllMembers())
        {
            if (m_cluster.Runs(name))
            {
                Scrape(name);
            }
        }
        m_record.leader = m_cluster.Leader();
    }

    /// A member that is still paused does not respond. The run counts without its metrics.
    void Scrape(const std::string& member)
    {
        try
        {
            m_record.pages[member] = m_cluster.Metrics(member);
        }
        catch (const HttpError& error)
        {
            m_options.warn(fmt::format("the metrics of {} are missing: {}", member, error.what()));
        }
    }

    void BeginWarmUp()
    {
        OnTheLinks([this] {
            m_conditions->BeginWarmUp();
            Strike("warmup");
        });
    }

    /// The measured load begins. @return what watches the machine meanwhile
    StallWatch BeginLoad()
    {
        OnTheLinks([this] {
            m_record.warmup = CollectLoad(m_scenario, m_wan);
            m_wan.ForgetLateness(); // of the programs' starts
            m_conditions->BeginLoad();
            Strike("load");
        });
        return StallWatch(FsyncProbe(m_options.directory / "probe"));
    }

    void LoadByClients()
    {
        RealClients clients(m_scenario,
                            m_hosts,
                            m_options.programs.client,
                            m_cluster.Certificate(),
                            m_options.directory,
                            m_progress);
        clients.WaitForConnections();
        BeginWarmUp();
        clients.Begin();
        auto stalls = BeginLoad();
        m_record.requests = clients.Requests();
        m_record.facts.stalled = stalls.Stop();
    }

    void LoadThroughKubernetes()
    {
        const auto& config = *m_scenario.kubernetes;
        m_progress.Show("starting the API servers");
        m_controlPlane->Start(m_cluster.Certificate(),
                              ControlPlaneNodes(m_scenario, m_cluster.Leader()));
        m_progress.Show("waiting for the cluster to settle for " + Format(config.settle));
        std::this_thread::sleep_for(config.settle);
        m_controlPlane->CheckThatAllRun();
        BeginWarmUp();
        auto stalls = BeginLoad();
        auto released = m_released.get_future();
        OnTheLinks([this] {
            m_releases->Begin([this](KubernetesResult seen) {
                const auto epoch = m_record.WallClockStart().time_since_epoch();
                seen.history.leaseTerms = m_controlPlane->LeaseTerms(epoch);
                seen.lostLocks = kube::GapsBetween(seen.history.leaseTerms, seen.end);
                m_released.set_value(std::move(seen));
            });
        });
        while (released.wait_for(250ms) != std::future_status::ready)
        {
            OnTheLinks([this] {
                m_asked = m_releases->Requests();
                m_controlPlane->RestartExited();
            });
            m_progress.Show(m_asked, 0);
        }
        m_record.kubernetes = released.get();
        m_record.facts.stalled = stalls.Stop();
    }

    /// WhyNotEmulated refuses the faults that call this unless there is a control plane.
    Undo StopNode(const std::string& node, bool withoutPower)
    {
        const auto reconnect = withoutPower ? m_wan.CutFromOutside(node) : Undo([] {});
        const auto restart = m_controlPlane->Stop(node, withoutPower ? SIGKILL : SIGTERM);
        return [reconnect, restart] {
            reconnect();
            restart();
        };
    }

    void MakeFaults()
    {
        std::map<std::string, FaultyProcess> processes;
        for (const auto& name : m_scenario.AllMembers())
        {
            processes[name] = {
                .start = [this, name] { m_cluster.StartMember(name); },
                .signal = [this, name](int signal) { m_cluster.Signal(name, signal); },
                .runs = [this, name] { return m_cluster.Runs(name); }};
        }
        for (const auto& node : m_scenario.ProxyNodes())
        {
            processes[PROXY_PREFIX + node] = {
                .start = [this, node] { m_proxies.StartOn(node); },
                .signal = [this, node](int signal) { m_proxies.On(node).Signal(signal); },
                .runs = [this, node] { return m_proxies.On(node).Runs(); }};
        }
        auto site = std::make_unique<ProcessFaults>(
            m_wan, m_cluster, std::move(processes), std::bind_front(&Emulation::StopNode, this));
        m_faultSite = site.get();
        m_faults = std::make_unique<FaultInjector>(std::move(site), m_scenario.Faultable());
        for (const auto& fault : m_scenario.faults)
        {
            m_faults->Add(fault);
        }
        if (m_scenario.randomFaults)
        {
            m_faults->AddRandom(*m_scenario.randomFaults);
        }
    }

    void Strike(const std::string& since)
    {
        if (m_faults)
        {
            m_faults->Start(since);
        }
    }

    const Scenario& m_scenario;
    const EmulationOptions& m_options;
    RealTime m_realTime;
    std::map<std::string, std::unique_ptr<Host>> m_hosts; //!< outlive what reads their packets
    std::optional<Host> m_outside; //!< Likewise. It has the API's clients and load balancer.
    EmulatedWan m_wan;
    std::optional<NetworkConditions> m_conditions;
    RealCluster m_cluster{m_scenario, m_hosts, m_options.programs, m_options.directory};
    RealProxies m_proxies{m_scenario, m_hosts, m_options.directory};
    std::optional<RealControlPlane> m_controlPlane;
    std::optional<RealReleases> m_releases;
    std::promise<KubernetesResult> m_released;
    std::atomic<std::size_t> m_asked = 0; //!< the releases' requests so far
    ProgressLine m_progress{m_scenario.name};
    std::unique_ptr<FaultInjector> m_faults; //!< nullptr if there are none
    ProcessFaults* m_faultSite = nullptr;    //!< Owned by m_faults.
    EmulationRecord m_record;
};

} // namespace

RunResult
Emulate(const Scenario& scenario, const EmulationOptions& options)
{
    for (int tries = 1;; ++tries)
    {
        auto result = Emulation(scenario, options).Run();
        const auto& facts = *result.facts.emulation;
        if (facts.OnTime())
        {
            return result;
        }
        const bool last = tries >= options.tries;
        options.warn(fmt::format("this machine was too busy to emulate {}: it stalled for {} % of "
                                 "the time, and the p99 of packet lateness was {} ms. {}",
                                 scenario.name,
                                 FixedNumber(100 * facts.stalled, 1),
                                 FixedNumber(Milliseconds(facts.lateP99), 1),
                                 last ? "The result is not valid." : "Repeating the run."));
        if (last)
        {
            return result;
        }
    }
}

} // namespace etcdlab::real
