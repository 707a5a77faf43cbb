import { createServer, type Server } from "node:http"
import { withFiles, isCachedOffline, type SiteFiles } from "../../tooling/site/files.ts"
import { classLimits, classPaths, type ClassLimits, type ClassLinks } from "../../worker/protocol/live-class.ts"
import { linkParameters } from "../../worker/protocol/class-links.ts"
import { reasonOf } from "../errors.ts"
import { listen, urlsOf, type ListenOptions } from "../site/listen.ts"
import { siteHandler } from "../site/server.ts"
import type { ClassFolder } from "./class-folder.ts"
import { classRoutes } from "./class-routes.ts"
import { ClassSockets } from "./class-sockets.ts"
import { refusalExplainer } from "./origins.ts"
import { Roster } from "./roster.ts"

export interface ClassOptions extends ListenOptions {
  /** The address at which a proxy offers the server. It ends with a slash. */
  readonly url?: URL | undefined
  readonly limits?: ClassLimits
  readonly log: (problem: string) => void
}

/** How often the server looks whether the folder still has the students' work. File watching misses network drives. */
const checkMillis = 2_000

/** Serves a course's site, and keeps the students' work in a folder. */
export class ClassServer {
  readonly #folder: ClassFolder
  readonly #options: ClassOptions
  readonly #roster: Roster
  readonly #sockets: ClassSockets
  #checkTimer: NodeJS.Timeout | undefined
  #check: Promise<void> | undefined
  #isFolderLost = false
  readonly http: Server

  constructor(courseSite: SiteFiles, folder: ClassFolder, options: ClassOptions) {
    const { limits = classLimits, log } = options
    this.#folder = folder
    this.#options = options
    this.#roster = new Roster(folder, limits, log)
    const context = {
      folder,
      roster: this.#roster,
      names: options,
      limits,
      explainRefusal: refusalExplainer(options, log),
    }
    const site = asClassSite(courseSite, folder.settings.id)
    const serveSite = siteHandler(() => site)
    this.#sockets = new ClassSockets(context, () => this.links)
    this.http = createServer(classRoutes(context, serveSite))
    this.http.on("upgrade", (request, socket, head) => this.#sockets.upgrade(request, socket, head))
  }

  async listen(): Promise<void> {
    await this.checkFolder()
    await listen(this.http, this.#options)
    this.#checkTimer = setInterval(() => {
      this.#check ??= this.checkFolder().finally(() => (this.#check = undefined))
    }, checkMillis)
  }

  /** Asks again for the work that the folder has lost, and writes the class's own files again. Never rejects. */
  async checkFolder(): Promise<void> {
    await this.#roster.checkAll()
    try {
      await this.#folder.restore()
      this.#isFolderLost = false
    } catch (error) {
      if (!this.#isFolderLost) this.#options.log(`cannot create ${this.#folder.path} again: ${reasonOf(error)}`)
      this.#isFolderLost = true
    }
  }

  /** These follow the computer's addresses, which change with its network. */
  get links(): ClassLinks {
    const { url, host } = this.#options
    const [own = "", ...network] = urlsOf(this.http, host)
    const addresses = url ? [url.href] : network.length > 0 ? network : [own]
    return {
      links: addresses.map((address) => `${address}?${linkParameters.join}=${this.#folder.settings.classCode}`),
      isLocal: addresses.every((address) => /^https?:\/\/(localhost|127\.|\[::1])/.test(address)),
      folder: this.#folder.path,
    }
  }

  get boardLink(): string {
    const { url, host } = this.#options
    const [own = ""] = urlsOf(this.http, host)
    return `${url?.href ?? own}?${linkParameters.board}#${this.#folder.settings.token}`
  }

  get studentCount(): number {
    return this.#roster.ids.length
  }

  async close(): Promise<void> {
    clearInterval(this.#checkTimer)
    this.http.close().closeAllConnections()
    await this.#check
    await this.#sockets.close()
    await this.#roster.settled()
    await this.#folder.close()
  }
}

/** The attribute makes the page offer to join. It may open a socket to another address, in case the class moves. */
function asClassSite(site: SiteFiles, id: string): SiteFiles {
  const page = String(site.get("index.html"))
    .replace("<html", `<html data-class="${id}"`)
    .replace("connect-src ", "connect-src ws: wss: ")
  const assets = [...site.keys()].filter((path) => path.startsWith("assets/") && isCachedOffline(path))
  return withFiles(
    site,
    new Map([
      ["index.html", Buffer.from(page)],
      [classPaths.assets, Buffer.from(JSON.stringify(assets))],
    ]),
  )
}
