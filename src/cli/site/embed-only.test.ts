import { expect, test } from "vitest"
import { defaultPreviewImage } from "../../tooling/site/header.ts"
import { embedOnly } from "./embed-only.ts"

const page = '<html lang="en"><noscript>\n<a href="manual/">Manual</a>\n</noscript><main></main></html>'
const paths = ["index.html", "frame.html", "sandboxed.html", defaultPreviewImage, "manual/index.html"]

test("a site for embeds keeps its preview picture, and does not link to the pages that it leaves out", () => {
  const files = embedOnly(new Map(paths.map((path) => [path, Buffer.from(page)])))
  expect(paths.filter((path) => !files.has(path))).toEqual(["manual/index.html"])
  expect(String(files.get("index.html"))).toMatch(
    /^<html data-embed-only .*<noscript>Orrery[^<]* needs JavaScript\.<\/noscript><main>/,
  )
})
