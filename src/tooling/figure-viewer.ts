// Builds the viewer of figure-file.ts. Run directly, it prints the viewer as JSON, for the CLI of a clone.
import { readFileSync } from "node:fs"
import { join } from "node:path"
import type { FigureViewer } from "./figure-file.ts"
import { recordPackages } from "./licenses/bundled-packages.ts"
import { noticesFor } from "./licenses/notices.ts"
import { noticesText } from "./licenses/render.ts"
import { root } from "./repository.ts"
import { bundleFigure } from "./site/experiment.ts"

export async function buildFigureViewer(): Promise<FigureViewer> {
  // With any other inherited value, Vite would bundle React's development build.
  process.env["NODE_ENV"] = "production"
  const packages = new Set<string>()
  const { script, style } = await bundleFigure("single-file.tsx", [recordPackages(packages)])
  if (/<\/script|<!--/i.test(script)) throw new Error("the figure's script has text that HTML would read as markup")
  // Browsers normalize line ends before they hash an inline script.
  const browserCheck = readFileSync(join(root, "public/browser-check.js"), "utf8").replaceAll("\r\n", "\n")
  return {
    script: `${browserCheck};${script}`,
    style,
    notices: noticesText(noticesFor(packages, { hasEngine: false })),
  }
}

if (import.meta.main) console.log(JSON.stringify(await buildFigureViewer()))
