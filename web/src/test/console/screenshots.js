/** @file Puts load on the sample shop, and takes the manual's pictures. See `.ci/screenshots`. */
import { setTimeout as pause } from "node:timers/promises";
import { click, connect, launchBrowser, openConsole, runSql, see, visit } from "./browser.js";

const [url, directory] = process.argv.slice(2);

/** Long enough for the warm-up to end, and then for the plots to fill. */
const WARM_UP_MILLIS = 15_000;
const PLOT_MILLIS = 62_000;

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
  await pause(WARM_UP_MILLIS);
  const { page } = await openConsole(browser, url);
  const save = (name) => page.screenshot({ path: `${directory}/console-${name}.png` });
  await pause(PLOT_MILLIS);
  await save("cluster");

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
