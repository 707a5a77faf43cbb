import { translateMessage } from "../../../../messages/format.ts"
import { refuse } from "../../../cluster/engine/world.ts"
import { downloadBlob } from "../../../platform/download.ts"
import { diagramView } from "../../../view-state/diagram-view.ts"
import { drawSvg, embeddedPageFont, svgBlob } from "./image.ts"
import { toSvg } from "./to-svg.ts"

const pngScale = 2

/** Downloads the visible view, including the part that is out of sight. */
export async function exportView(format: "png" | "svg"): Promise<void> {
  try {
    const font = await embeddedPageFont()
    const panel = document.querySelector<HTMLElement>("#diagram-view")
    if (!panel) return
    const markup = await toSvg(panel.querySelector<HTMLElement>("[data-export]") ?? panel, panel.ariaLabel ?? "", font)
    const image = format === "svg" ? svgBlob(markup) : await (await drawSvg(markup, pngScale)).convertToBlob()
    downloadBlob(`orrery-${diagramView.getState().view}.${format}`, image)
  } catch (error) {
    refuse({ message: translateMessage("views>exportFailed", { error: String(error) }) })
  }
}
