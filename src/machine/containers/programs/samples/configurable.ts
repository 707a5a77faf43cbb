// sixeyed/configurable shows each setting under the source that it comes from.
import { http } from "../servers/handler.ts"
import { factTable } from "../servers/sample-page.ts"
import { environmentSettings, fileSettings, type Settings } from "./dotnet-settings.ts"
import { aspNet } from "./kiamol.ts"
import { page, sampleServer, type App } from "./sample.ts"

const files = ["appsettings.json", "config/override.json", "secrets/secret.json"]

/** A later source wins. The files are read again for each request. */
const sourcesOf = (app: App): readonly (readonly [string, Settings])[] => [
  ...files.map((file) => [file, fileSettings(app, `/app/${file}`)] as const),
  ["env", environmentSettings(app)],
]

const hasFailed = ({ server, env }: App<number>): boolean =>
  server.memory >= (Number(env["Configurable__FailAfterCallCount"]) || Infinity)

/** Its memory is the number of pages that it has served. */
export const configurable = sampleServer<number>({
  ...aspNet,
  memory: 0,
  before: (visit) => (hasFailed(visit) ? http(500, "The application has failed\n") : undefined),
  routes: {
    "/healthz": () => "Healthy\n",
    "/"(visit) {
      visit.server.tally(visit.server.memory + 1)
      const sources = sourcesOf(visit)
      const sections = sources.map(([source, settings], index) => {
        const isOverridden = (name: string): boolean =>
          sources.slice(index + 1).some(([, later]) => Object.hasOwn(later, name))
        const effective = Object.entries(settings).filter(([name]) => !isOverridden(name))
        return effective.length > 0 ? `<h2>${source}</h2>\n${factTable(Object.fromEntries(effective))}\n` : ""
      })
      return page(visit, sections.join(""))
    },
  },
})
