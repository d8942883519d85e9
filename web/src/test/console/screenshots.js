/** @file Takes the manual's pictures of a failover under load. See `.ci/screenshots`. */
import { setTimeout as pause } from "node:timers/promises";
import { click, connect, launchBrowser, openConsole, runSql, see, visit } from "./browser.js";

const [url, directory] = process.argv.slice(2);

/** Long enough for the load to become steady. */
const BEFORE_FAILURE_MILLIS = 50_000;
const PHASE_MILLIS = 15_000;

const BEST_SELLERS = `-- The best-selling artists
SELECT Artist.Name AS artist, count(DISTINCT Album.AlbumId) AS albums,
       sum(Quantity) AS sold, sum(InvoiceLine.UnitPrice * Quantity) AS revenue
FROM InvoiceLine
JOIN Track USING (TrackId)
JOIN Album USING (AlbumId)
JOIN Artist USING (ArtistId)
GROUP BY Artist.Name ORDER BY revenue DESC LIMIT 8;`;

let shopping = true;

async function shop(customer) {
  const run = connect(url);
  for (let i = 0; shopping; i++) {
    for (const album of [1, 2, 3, 4])
      await run(`SELECT Name, UnitPrice FROM Track WHERE AlbumId = ${album}`);
    await run(`UPDATE Customer SET Fax = NULL WHERE CustomerId = ${customer}`);
    if (i % 3 === 0) {
      await run(
        "BEGIN",
        `SELECT Total FROM Invoice WHERE InvoiceId = ${customer}`,
        `UPDATE Invoice SET Total = Total + 1 WHERE InvoiceId = ${customer}`,
        "COMMIT",
      );
    }
    await pause(90 + 40 * Math.sin(Date.now() / 5000));
  }
}

const customers = [1, 2, 3].map(shop);
const browser = await launchBrowser();
try {
  const { page } = await openConsole(browser, url, { viewport: { width: 1360, height: 890 } });
  const save = (name) => page.screenshot({ path: `${directory}/console-${name}.png` });
  await click(page, "Start traffic");
  await pause(BEFORE_FAILURE_MILLIS);
  await click(page, "Stop the leader");
  await pause(PHASE_MILLIS);
  await click(page, /^Start n/);
  await page.mouse.move(0, 0);
  await pause(PHASE_MILLIS);
  await save("cluster");

  await page.goto(`${url}#/schema?table=InvoiceLine`);
  await page.getByLabel("Column", { exact: true }).selectOption("UnitPrice");
  await page.getByLabel("Operator").selectOption(">");
  await page.getByLabel("Value").fill("1");
  await click(page, "Add filter");
  await click(page, "TrackId");
  await see(page, "Rows 1 to 50 of 111");
  await page.locator('[aria-busy="false"]').waitFor();
  await save("schema");

  await page.goto(`${url}#/diagram?table=Track`);
  await see(page, "foreign keys");
  await page.mouse.move(0, 0);
  await save("diagram");

  await visit(page, "Connect");
  await see(page, "jdbc:lockstep:");
  await save("connect");

  await visit(page, "Equality");
  await click(page, "Compare everything");
  await see(page, "The content is the same");
  await save("equality");

  await visit(page, "SQL");
  await click(page, "Switch between light and dark");
  await runSql(page, BEST_SELLERS);
  await see(page, "Iron Maiden");
  await save("sql");
} finally {
  shopping = false;
  await browser.close();
  await Promise.all(customers);
}
