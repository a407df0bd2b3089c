"""DP-SGD at a site, and the ledger of its budget.

These modules make the steps of "From the file to the wire" in docs/reference/privacy.md:

- units: `torch_origins`, `groups`, `person_keys`
- the charge: `budget_guard`, `ledger`
- sampling: `noise`, `groups`
- clipped gradients: `torch_paths`, `torch_step` and the modules that they import
- noise, and what is sent: `private_loop`, `noise`

`torch_copies` only warns, so the argument does not rest on it.
"""
