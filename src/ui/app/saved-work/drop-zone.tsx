import { useEffect, useState } from "react"
import { readText } from "../../../core/base/decode-text.ts"
import { isObject } from "../../../core/base/json.ts"
import { isLive } from "../../platform/is-live.ts"
import { useText } from "../../widgets/text.ts"
import { openFileText } from "./open-file.ts"
import { dropItems, importFiles } from "../../tools/editor/files/import.ts"
import { navigate } from "../../navigation/navigate.ts"

/** A single JSON file is a recording or a backup, unless it holds a Kubernetes object. */
async function openDropped({ files, items }: DataTransfer): Promise<void> {
  // A cluster run by `orrery serve` cannot be replaced by a recording, so treat every file as a manifest.
  if (isLive) return dropItems(items)
  const dropped = [...files].map((each) => ({ name: each.name, file: each }))
  // If several files include an exam result, add them all to the class sheet. A single result file is opened below as a
  // recording, which continues that exam.
  if (dropped.length > 1 && dropped.some(({ name }) => /\.(result|hand-in)\b.*\.json$/.test(name)))
    return (await import("../../instructor/grading/actions.ts")).addFiles(dropped)
  const [file] = files
  if (files.length === 1 && file && /\.zip$/i.test(file.name)) {
    const { holdsCourse } = await import("../../tools/editor/files/uploads.ts")
    return (await holdsCourse(file)) ? void navigate({ type: "import", from: [file] }) : importFiles(dropped)
  }
  if (files.length !== 1 || !file?.name.endsWith(".json")) return dropItems(items)
  const text = await readText(file)
  if (/"kind"\s*:\s*"OrreryHandIn"/.test(text))
    return (await import("../../instructor/grading/actions.ts")).addFiles(dropped)
  return isKubernetesObject(text) ? importFiles([{ name: file.name, file }]) : openFileText(text)
}

function isKubernetesObject(text: string): boolean {
  try {
    const value: unknown = JSON.parse(text)
    return isObject(value) && "apiVersion" in value
  } catch {
    return false
  }
}

/** Opens manifests, folders and recordings that are dropped anywhere on the page. */
export function DropZone() {
  const t = useText()
  const [over, setOver] = useState(false)
  useEffect(() => {
    const isFile = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes("Files") === true
    const drag = (event: DragEvent): void => {
      if (!isFile(event)) return
      event.preventDefault()
      setOver(true)
    }
    const end = (event: DragEvent): void => {
      if (event.relatedTarget === null) setOver(false)
    }
    const drop = (event: DragEvent): void => {
      if (!isFile(event)) return
      event.preventDefault()
      if (event.dataTransfer) void openDropped(event.dataTransfer)
    }
    addEventListener("dragover", drag)
    addEventListener("dragleave", end)
    // Hide the overlay in the capture phase, because the editor stops the propagation of the drops that it handles
    // itself.
    addEventListener("drop", end, true)
    addEventListener("drop", drop)
    return () => {
      removeEventListener("dragover", drag)
      removeEventListener("dragleave", end)
      removeEventListener("drop", end, true)
      removeEventListener("drop", drop)
    }
  }, [])
  if (!over) return null
  return (
    <div
      className="pointer-events-none fixed inset-2 z-50 flex items-center justify-center rounded-card border-2 border-dashed border-accent bg-canvas/80 text-[15px] font-semibold"
      data-testid="drop-zone"
    >
      {t(isLive ? "live>drop" : "share>drop")}
    </div>
  )
}
