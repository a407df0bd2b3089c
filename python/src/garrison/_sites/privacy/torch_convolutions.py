"""A convolution's gradients for one example, in operations that keep `vmap`'s slots apart.

`vmap` would make the slots the groups of one convolution. A kernel may pad such groups with their
neighbours' channels and weights of zero, through which one example's NaN would reach another.
"""

from collections.abc import Sequence

import torch


def backward(
    change: torch.Tensor,
    inputs: torch.Tensor,
    weight: torch.Tensor,
    bias_sizes: Sequence[int] | None,
    stride: Sequence[int],
    padding: Sequence[int],
    dilation: Sequence[int],
    transposed: bool,
    output_padding: Sequence[int],
    groups: int,
    wanted: Sequence[bool],
) -> list[torch.Tensor | None]:
    """Has the arguments of `aten.convolution_backward`."""
    found: list[torch.Tensor | None] = [None, None, None]
    if wanted[0]:
        settings = stride, padding, dilation, transposed, output_padding, groups
        found[0] = torch.ops.aten.convolution_backward(
            change, inputs, weight, bias_sizes, *settings, [True, False, False]
        )[0]
    if wanted[1]:
        patches = _patches(inputs, weight.shape[2:], stride, padding, dilation)
        changes = change.transpose(0, 1).reshape(groups, len(weight) // groups, -1)
        patches = patches.reshape(groups, -1, changes.shape[2])
        found[1] = torch.bmm(changes, patches.transpose(1, 2)).reshape(weight.shape)
    if wanted[2]:
        found[2] = change.sum([0, *range(2, change.dim())])
    return found


def _patches(
    inputs: torch.Tensor,
    kernel: Sequence[int],
    stride: Sequence[int],
    padding: Sequence[int],
    dilation: Sequence[int],
) -> torch.Tensor:
    """The axes are the channel, those of the kernel, the image, and those of the output."""
    axes = len(kernel)
    # PyTorch lets one number stand for all axes
    stride, padding, dilation = ([*one] * (axes // len(one)) for one in (stride, padding, dilation))
    patches = torch.constant_pad_nd(inputs, [side for side in reversed(padding) for _ in range(2)])
    for axis, (size, step, gap) in enumerate(zip(kernel, stride, dilation, strict=True)):
        patches = patches.unfold(2 + axis, gap * (size - 1) + 1, step)[..., ::gap]
    return patches.permute(1, *range(2 + axes, 2 + 2 * axes), 0, *range(2, 2 + axes))
