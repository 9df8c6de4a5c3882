// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-requests.h"

#include <sstream>
#include <stdexcept>

namespace etcdlab::real
{

std::string
RequestLine(const RequestReport& r)
{
    std::ostringstream line;
    line << "request " << r.start.count() << " " << r.end.count() << " " << r.operation << " "
         << r.member << " " << r.requestBytes << " " << r.responseBytes << " " << r.warmup << " "
         << r.write << " " << r.serializable << " " << r.revision << " " << r.outcome << "\n";
    return line.str();
}

RequestReport
ParseRequestLine(const std::string& line)
{
    std::istringstream words(line);
    std::string kind;
    Duration::rep start = 0;
    Duration::rep end = 0;
    RequestReport r;
    words >> kind >> start >> end >> r.operation >> r.member >> r.requestBytes >> r.responseBytes >>
        r.warmup >> r.write >> r.serializable >> r.revision >> std::ws;
    if (!std::getline(words, r.outcome) || kind != "request")
    {
        throw std::invalid_argument("not a request: " + line);
    }
    r.start = Duration(start);
    r.end = Duration(end);
    return r;
}

} // namespace etcdlab::real
