"""DP-SGD at a site, and the ledger of its budget."""
