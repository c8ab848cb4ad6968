// The programs in bin/ of the archive (tools/dev/archive.sh). Each is this static program, which
// starts the one of its own name in libexec/ with the archive's loader and libraries. It changes no
// search path in the environment, because the programs start others of the system.
#include <array>
#include <cerrno>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string>
#include <vector>

#include <sys/auxv.h>
#include <unistd.h>

#include "core/platform/process/converters.hpp"

namespace signet {
namespace {

/// As in a shell, for a program that cannot be started.
constexpr int kNotStarted = 127;

/// The absolute path of this program, without links; "" on failure.
std::string own_path() {
  std::array<char, PATH_MAX> path{};
  if (::readlink("/proc/self/exe", path.data(), path.size() - 1) > 0) return path.data();
  // A system without /proc.
  const auto* started = reinterpret_cast<const char*>(::getauxval(AT_EXECFN));
  return ::realpath(started, path.data()) != nullptr ? path.data() : "";
}

/// Debian's OpenSSL only looks in /usr/lib/ssl for the certificates that the system trusts.
void find_certificates() {
  if (std::getenv("SSL_CERT_FILE") != nullptr || std::getenv("SSL_CERT_DIR") != nullptr ||
      ::access("/usr/lib/ssl/certs", F_OK) == 0)
    return;
  for (const char* file : {"/etc/ssl/certs/ca-certificates.crt",  // Arch, Alpine, Gentoo, NixOS
                           "/etc/pki/tls/certs/ca-bundle.crt",    // Fedora, Red Hat
                           "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",  // the same
                           "/etc/ssl/ca-bundle.pem",                             // openSUSE
                           "/etc/ssl/cert.pem"}) {
    if (::access(file, R_OK) != 0) continue;
    ::setenv("SSL_CERT_FILE", file, 0);
    return;
  }
}

int report(const std::string& path) {
  std::fprintf(stderr,
               "signet: %s: %s; this program must stay in the unpacked archive under its original "
               "name; to run the program from elsewhere, create a symbolic link to it\n",
               path.c_str(), std::strerror(errno));
  return kNotStarted;
}

}  // namespace
}  // namespace signet

int main(int count, char** arguments) {
  const std::string path = signet::own_path();
  if (path.empty()) return signet::report("/proc/self/exe");
  const std::string name = path.substr(path.rfind('/') + 1);
  const std::string bin = path.substr(0, path.rfind('/'));
  const std::string folder = bin.substr(0, bin.rfind('/'));
  // The process takes the name of this link to the loader.
  const std::string loader = folder + "/lib/loader/" + name;
  const std::string program = folder + "/libexec/" + name;
  // $ORIGIN, because the loader would split a path at a colon.
  std::vector<const char*> words{loader.c_str(), "--inhibit-cache", "--library-path",
                                 "$ORIGIN/../lib", program.c_str()};
  for (int i = 1; i < count; ++i) words.push_back(arguments[i]);
  words.push_back(nullptr);
  signet::find_certificates();
  ::setenv(signet::kConvertersVariable, (folder + "/lib/gconv").c_str(), 1);
  ::execv(loader.c_str(), const_cast<char* const*>(words.data()));
  return signet::report(loader);
}
