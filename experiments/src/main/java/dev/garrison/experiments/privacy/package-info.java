/**
 * Differential privacy: the accountant, budgets, and the ledger in the home of a site.
 *
 * <table>
 * <caption>The classes behind "From the file to the wire" in docs/reference/privacy.md</caption>
 * <tr><th>step</th><th>classes</th></tr>
 * <tr><td>rows</td><td>LayoutFinder, PrivateRecords, MergedCells</td></tr>
 * <tr><td>a table's examples</td><td>PrivateTable, PrivateColumns, PrivateRows</td></tr>
 * <tr><td>their cells' spelling</td><td>CanonicalCells</td></tr>
 * <tr><td>other examples</td><td>PrivateLabels, ImageData</td></tr>
 * <tr><td>units</td><td>UnitColumn, PersonKeys</td></tr>
 * <tr><td>held-out units</td><td>ContentKeys</td></tr>
 * <tr><td>the charge</td><td>BudgetGuard, PrivacyLedger</td></tr>
 * <tr><td>sampling</td><td>PoissonBatches, SecretRandom</td></tr>
 * <tr><td>clipped gradients</td><td>SlotClipping, PerExampleClipping</td></tr>
 * <tr><td>noise, and what is sent</td><td>PrivateGradient, OutgoingFilter</td></tr>
 * </table>
 *
 * <p>ExportWarnings only warns, so the argument does not rest on it.
 */
package dev.garrison.experiments.privacy;
