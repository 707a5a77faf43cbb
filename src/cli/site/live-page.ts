import { PageServer } from "../serve/page/page-server.ts"
import type { SiteFiles } from "../../tooling/site/files.ts"
import { CliError, reasonOf } from "../errors.ts"
import { siteHandler } from "./server.ts"

/** Starts the server for the page of `orrery serve --ui`. */
export async function openLivePage(built: SiteFiles, port: number): Promise<PageServer> {
  // The attribute makes the page connect to this server instead of starting a cluster of its own.
  const page = String(built.get("index.html")).replace("<html", "<html data-live")
  const site = new Map(built).set("index.html", Buffer.from(page))
  const server = new PageServer(
    siteHandler(() => site),
    (problem) => console.error(`orrery serve: ${problem}`),
  )
  try {
    await server.listen(port)
  } catch (error) {
    throw new CliError(`cannot serve the page on port ${port}: ${reasonOf(error)}. Choose another --ui-port.`, 1)
  }
  return server
}
