// Replaces operator new in the two daemons, so that arrays of at least 2 MiB use large pages if the
// kernel has some. A round reads all parameters several times; with pages of 4 KiB, a considerable
// part of this time is spent on address translation. Without large pages, the programs only run
// slower.

#include <cstdlib>
#include <new>

#include <sys/mman.h>

namespace {

// Size on x86-64, and on ARM with pages of 4 KiB. For other sizes, the kernel uses what fits.
constexpr std::size_t kLargePage = std::size_t{2} << 20;

void* allocate(std::size_t size) {
  if (size < kLargePage) return std::malloc(size == 0 ? 1 : size);
  void* at = nullptr;
  if (::posix_memalign(&at, kLargePage, size) != 0) return nullptr;
  ::madvise(at, size, MADV_HUGEPAGE);  // errors are ignored, see above
  return at;
}

}  // namespace

void* operator new(std::size_t size) {
  for (;;) {
    if (void* at = allocate(size)) return at;
    const std::new_handler handler = std::get_new_handler();
    if (handler == nullptr) throw std::bad_alloc();
    handler();
  }
}

void operator delete(void* at) noexcept {
  std::free(at);
}

void operator delete(void* at, std::size_t /*size*/) noexcept {
  std::free(at);
}
