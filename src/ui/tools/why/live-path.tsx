import { useEffect, useState, type ReactNode } from "react"
import type { Field, Path } from "../../../worker/protocol/path.ts"
import { namedField, PathFigure } from "../../widgets/path/path-figure.tsx"
import { drawingText as t } from "../../widgets/path/text.ts"
import { editField, findField, type FieldPlace } from "../editor/find-field.ts"

/** A path of the open cluster, whose fields open in the editor. */
export function LivePath({ path }: { readonly path: Path }): ReactNode {
  return <PathFigure path={path} renderField={(field) => <FieldLink key={JSON.stringify(field)} field={field} />} />
}

/** A link to the line that has a field. */
export function FieldLink({ field }: { readonly field: Field }): ReactNode {
  const [place, setPlace] = useState<FieldPlace>()
  useEffect(() => {
    let isCurrent = true
    void findField(field).then((found) => isCurrent && setPlace(found))
    return () => {
      isCurrent = false
    }
  }, [field])
  // The text may have been edited since the link was drawn.
  const open = async (): Promise<void> => {
    const found = await findField(field)
    return found ? found.open() : editField(field)
  }
  if (!place && field.isUnstored) return namedField(field)
  return (
    <button
      type="button"
      className="rounded text-accent underline"
      title={field.path}
      data-testid="path-field"
      onClick={() => void open()}
    >
      {place
        ? t("line", { file: place.file ?? t("editorText"), line: place.line })
        : t("liveLine", { kind: field.kind, name: field.name })}
    </button>
  )
}
