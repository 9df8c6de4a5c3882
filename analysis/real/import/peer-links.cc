// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/peer-links.h"

#include "analysis/output/text.h"
#include "analysis/real/import/tool-output.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <limits>

namespace etcdlab::real
{

namespace
{

const std::string ACTIVE = "etcd_network_active_peers";
const std::string PROBED = "etcd_network_peer_round_trip_time_seconds_count";
const std::string RECEIVED = "etcd_network_peer_received_bytes_total";

/// A leader sends more than anyone else: the others only answer.
std::string
LoudestPeer(const ScrapedPage& page)
{
    std::string loudest;
    double most = 0;
    for (const auto& id : page.Labelled(RECEIVED, "From"))
    {
        if (const double bytes = page.Sum(RECEIVED, {{"From", id}}); id != "0" && bytes > most)
        {
            most = bytes;
            loudest = id;
        }
    }
    return loudest;
}

/// A new answer counts for an eighth of a prober's average (xiang90/probing status.go: record).
constexpr double NEWEST = 0.125;
constexpr double KEPT = 1 - NEWEST;

/// After so many notes an average has grown to its full size.
constexpr std::size_t GROWING = 12;

/// Lengths of work that are tried, each a fifth longer than the one before: 50 us to 1 s.
constexpr std::size_t LENGTHS = 56;
constexpr double SHORTEST = 50e-6;
constexpr double STEP = 1.2;

/// What a new connection takes.
struct Opening
{
    double trips;
    double usual;   //!< seconds of work
    double waiting; //!< share of unusual work for which a request on an old connection waits, too
};

/// The part of a prober's average that is still missing at its n-th note: it asks every 4 s, and is
/// noted after 5 s and then every 30 s (rafthttp/probing_status.go: monitorProbingStatus).
double
MissingAt(std::size_t note)
{
    constexpr std::size_t FIRST = 5;
    constexpr std::size_t BETWEEN = 30;
    constexpr std::size_t ASKED = 4;
    return std::pow(KEPT, (FIRST + BETWEEN * note) / ASKED);
}

/// What a histogram says if opening a connection takes a certain work.
struct Explanation
{
    double roundTrip = 0;
    double fit = 0; //!< 1: the notes are in the buckets where they should be
};

/// The notes of two probers.
class ProberNotes
{
  public:
    explicit ProberNotes(ScrapedHistogram histogram)
    {
        auto& buckets = histogram.buckets;
        // Who has had no answer yet notes zeros. They are few, and alone in the lowest bucket.
        if (buckets.size() > 1 && buckets[1].second == 0 && buckets[0].second < histogram.count / 3)
        {
            histogram.count -= buckets[0].second;
            buckets[0].second = 0;
        }
        m_sum = histogram.sum;
        m_each = std::max(histogram.count / 2, 1.0);
        constexpr double COMPARED = 10;
        for (const auto& [bound, count] : buckets)
        {
            m_bounds.push_back(bound);
            const double most =
                std::min(m_each + 1, COMPARED) - static_cast<double>(m_lowest.size());
            m_lowest.insert(m_lowest.end(),
                            static_cast<std::size_t>(std::clamp(count, 0.0, std::max(most, 0.0))),
                            m_bounds.size() - 1);
        }
        for (std::size_t note = 0; note < std::min<double>(m_each, GROWING); ++note)
        {
            m_missing += MissingAt(note);
        }
    }

    /// The round trip that gives the histogram's sum.
    Explanation Explain(const Opening& opening, double work) const
    {
        // The first question of the prober that keeps its connection opens it.
        const double asOpened = m_missing / KEPT * NEWEST;
        const double ofKept = m_each - m_missing / KEPT;
        const double ofNew = m_each - m_missing + asOpened;
        const double waited = opening.waiting * std::max(work - opening.usual, 0.0);
        const double trip =
            (m_sum - ofNew * work - ofKept * waited) / (ofNew * opening.trips + ofKept);
        return {trip, trip > 0 ? Fit(trip + waited, trip * opening.trips + work) : 0};
    }

  private:
    /// Compares the lowest notes with those of two probers whose questions take so long.
    double Fit(double kept, double anew) const
    {
        std::vector<double> notes;
        for (std::size_t note = 0; note < std::min<double>(m_each, GROWING); ++note)
        {
            const double missing = MissingAt(note);
            notes.push_back(kept + (anew * NEWEST - kept) * missing / KEPT);
            notes.push_back(anew * (1 - missing));
        }
        std::sort(notes.begin(), notes.end());
        double misplaced = 0;
        for (std::size_t i = 0; i < std::min(m_lowest.size(), notes.size()); ++i)
        {
            const auto bucket = std::lower_bound(m_bounds.begin(), m_bounds.end(), notes[i]);
            misplaced += std::abs(static_cast<double>(bucket - m_bounds.begin()) -
                                  static_cast<double>(m_lowest[i]));
        }
        return std::exp(-misplaced);
    }

    double m_sum = 0;
    double m_each = 0;    //!< notes of one prober
    double m_missing = 0; //!< what lacks in them because averages grow, in whole notes
    std::vector<double> m_bounds;
    std::vector<std::size_t> m_lowest; //!< the buckets of the lowest notes
};

double
Bell(double distance, double width)
{
    return std::exp(-0.5 * distance * distance / (width * width));
}

/// What one histogram says, by the length of work.
using Explanations = std::array<Explanation, LENGTHS>;

double
Work(std::size_t length)
{
    return SHORTEST * std::pow(STEP, static_cast<double>(length));
}

/// One histogram's round trip if members need about the same work. Its fit is the sum of the weights.
Explanation
ExplainWith(const Explanations& explanations, std::size_t common)
{
    constexpr double BETWEEN_MEMBERS = 0.25; // standard deviation of the work's logarithm
    double weights = std::numeric_limits<double>::min();
    double sum = 0;
    for (std::size_t length = 0; length < LENGTHS; ++length)
    {
        const double weight =
            explanations[length].fit * Bell(std::log(Work(length) / Work(common)), BETWEEN_MEMBERS);
        weights += weight;
        sum += weight * explanations[length].roundTrip;
    }
    return {sum / weights, weights};
}

/// The most likely work that is common to all, and the round trips with it; how likely they are.
std::pair<double, PeerRtts>
BestWith(const std::vector<ProberNotes>& all, const Opening& opening)
{
    std::vector<Explanations> explanations(all.size());
    for (std::size_t i = 0; i < all.size(); ++i)
    {
        for (std::size_t length = 0; length < LENGTHS; ++length)
        {
            explanations[i][length] = all[i].Explain(opening, Work(length));
        }
    }
    std::pair<double, PeerRtts> best{-std::numeric_limits<double>::infinity(), {}};
    for (std::size_t common = 0; common < LENGTHS; ++common)
    {
        constexpr double BETWEEN_CLUSTERS = 1.5; // standard deviation of the work's logarithm
        PeerRtts trips{{}, false, Work(common)};
        double likelihood =
            std::log(Bell(std::log(trips.opening / opening.usual), BETWEEN_CLUSTERS));
        for (const auto& histogram : explanations)
        {
            const auto explained = ExplainWith(histogram, common);
            likelihood += std::log(explained.fit);
            trips.seconds.push_back(explained.roundTrip);
        }
        if (likelihood > best.first)
        {
            best = {likelihood, std::move(trips)};
        }
    }
    return best;
}

std::string
LinkName(const std::string& a, const std::string& b)
{
    return std::min(a, b) + "-" + std::max(a, b);
}

/// Go speaks TLS 1.3 since 1.13; etcd 3.5 did not before 3.5.8 (client/pkg/transport/listener.go).
bool
HasTls13(const ScrapedPage& page)
{
    const auto release = page.Label("etcd_server_version", "server_version");
    const auto go = page.Label("etcd_server_go_version", "server_go_version") +
                    page.Label("go_info", "version"); // either may be missing
    int minor = 0;
    int patch = 0;
    constexpr int GO_WITH_IT = 13;
    constexpr int ETCD_WITH_IT = 8;
    // NOLINTBEGIN(bugprone-unchecked-string-to-number-conversion): the counts are checked
    return !(std::sscanf(go.c_str(), "go1.%d", &minor) == 1 && minor < GO_WITH_IT) &&
           !(std::sscanf(release.c_str(), "3.5.%d", &patch) == 1 && patch < ETCD_WITH_IT);
    // NOLINTEND(bugprone-unchecked-string-to-number-conversion)
}

/// Of members without pages one only knows how far they are from the others.
void
AddUnseenLinks(const ClusterMembers& members, const std::string& seenFrom, PeerLinks& links)
{
    for (const auto& a : members.missing)
    {
        for (const auto& b : members.missing)
        {
            const auto toA = links.seconds.find(LinkName(seenFrom, a));
            const auto toB = links.seconds.find(LinkName(seenFrom, b));
            if (a < b && toA != links.seconds.end() && toB != links.seconds.end())
            {
                links.seconds[LinkName(a, b)] = std::max(toA->second, toB->second);
                links.assumed.push_back(
                    fmt::format("the RTT between {} and {} equals the larger of their RTTs to {}",
                                a,
                                b,
                                seenFrom));
            }
        }
    }
}

} // namespace

ClusterMembers
FindMembers(const ClusterEvidence& evidence)
{
    const auto& pages = evidence.members;
    ClusterMembers members;
    for (const auto& listed : evidence.listed)
    {
        members.names[listed.id] = listed.name;
        members.leader = listed.isLeader ? listed.name : members.leader;
        if (std::ranges::count(pages, listed.id, &ClusterEvidence::Member::id) == 0)
        {
            members.missing.push_back(listed.name);
        }
    }
    for (const auto& page : pages)
    {
        members.names[page.id] = page.name;
        members.leader = page.now.Sum("etcd_server_is_leader") > 0 ? page.name : members.leader;
    }
    std::map<std::string, bool> others; // whether anyone has a connection to them
    for (const auto& page : pages)
    {
        for (const auto& id : page.now.Labelled(ACTIVE, "Remote"))
        {
            others[id] |= page.now.Sum(ACTIVE, {{"Remote", id}}) > 0;
        }
        for (const auto& id : page.now.Labelled(PROBED, "To"))
        {
            others[id] |= !page.now.Has(ACTIVE);
        }
    }
    for (const auto& [id, connected] : others)
    {
        if (!members.names.contains(id) && connected)
        {
            members.missing.push_back(members.names[id] = id);
        }
        else if (!members.names.contains(id))
        {
            members.silent.push_back(id);
        }
    }
    if (members.leader.empty() && !members.missing.empty() && !pages.empty())
    {
        const auto loudest = members.names.find(LoudestPeer(pages.front().during));
        members.leader = loudest == members.names.end() ? "" : loudest->second;
    }
    return members;
}

PeerRtts
EstimateRtts(const std::vector<ScrapedHistogram>& histograms, double tripsWithTls)
{
    const std::vector<ProberNotes> all(histograms.begin(), histograms.end());
    // Measured with etcd 3.4 on idle and on busy machines, certificates with RSA keys of 2048 bits.
    constexpr Opening PLAIN{2, 0.0003, 0};
    const Opening withTls{tripsWithTls, 0.004, 0.12};
    auto plain = BestWith(all, PLAIN);
    auto tls = BestWith(all, withTls);
    tls.second.tls = true;
    return (tls.first > plain.first ? tls : plain).second;
}

PeerLinks
MeasuredPeerLinks(const std::vector<ClusterEvidence::Member>& pages, const ClusterMembers& members)
{
    const std::string metric = "etcd_network_peer_round_trip_time_seconds";
    std::vector<ScrapedHistogram> histograms;
    std::vector<std::string> names;
    for (const auto& page : pages)
    {
        for (const auto& id : page.now.Labelled(metric + "_count", "To"))
        {
            const auto peer = members.names.find(id);
            // The counters since the start: a prober is noted every 30 s only.
            auto histogram = page.now.Histogram(metric, {{"To", id}});
            if (peer != members.names.end() && id != page.id && histogram.sum > 0)
            {
                histograms.push_back(std::move(histogram));
                names.push_back(LinkName(page.name, peer->second));
            }
        }
    }
    PeerLinks links;
    if (histograms.empty())
    {
        return links;
    }
    const bool tls13 = HasTls13(pages.front().now);
    const auto trips = EstimateRtts(histograms, tls13 ? 3 : 4);
    for (std::size_t i = 0; i < names.size(); ++i)
    {
        const auto ends = static_cast<double>(std::count(names.begin(), names.end(), names[i]));
        links.seconds[names[i]] += trips.seconds[i] / ends;
    }
    links.assumed.push_back(
        trips.tls ? fmt::format(
                        "TLS {} between members, with handshakes that take {} of CPU time, because "
                        "this fits the peer probes best; `ping` measures the RTTs directly",
                        tls13 ? "1.3" : "1.2",
                        RoundedTime(trips.opening))
                  : "no TLS between members, because this fits the peer probes best; `ping` "
                    "measures the RTTs directly");
    AddUnseenLinks(members, pages.front().name, links);
    return links;
}

} // namespace etcdlab::real
