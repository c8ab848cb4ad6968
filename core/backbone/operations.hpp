#pragma once

#include <cstddef>

namespace signet {

/// A function of each value.
struct BackboneActivation {
  enum class Kind {
    None,
    Clip,         ///< to [a, b]; Relu is [0, infinity]
    HardSigmoid,  ///< a x + b, clipped to [0, 1]
    HardSwish,    ///< x times that
    Sigmoid,
    Swish,  ///< x times that
  };
  Kind kind = Kind::None;
  float a = 0, b = 0;
};

/// How the window of a convolution or a pooling moves along one direction.
struct WindowAxis {
  std::size_t kernel = 1, stride = 1;
  std::size_t before = 0, after = 0;  ///< padding
};

/// The sizes of a value of the network. In memory, the channels of a pixel are adjacent.
struct MapShape {
  std::size_t height = 1, width = 1, channels = 1;
};

}  // namespace signet
