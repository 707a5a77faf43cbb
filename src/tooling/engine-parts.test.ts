import { globSync } from "node:fs"
import { pathToFileURL } from "node:url"
import { expect, test } from "vitest"

test.each(globSync("src/**/*.on-demand.ts"))(
  "%s exports only functions, which a stub can stand in for",
  async (path) => {
    const exported = Object.values((await import(pathToFileURL(path).href)) as object)
    expect(new Set(exported.map((value) => typeof value))).toEqual(new Set(["function"]))
  },
)
