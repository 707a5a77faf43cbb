import type { JsonObject } from "../../../core/base/json.ts"
import { useText } from "../../widgets/text.ts"
import type { Commandable } from "../../cluster/engine/object-commands.ts"
import { revisionOf } from "./machine-details.tsx"
import { YamlView } from "./yaml-view.tsx"

/** An object's YAML, read-only. The Edit button above opens it in the editor. */
export function YamlPart({
  object,
  commandable: { kind, name },
}: {
  readonly object: JsonObject | undefined
  readonly commandable: Commandable
}) {
  const t = useText()
  return (
    <div className="h-full overflow-y-auto px-4 py-3 compact:px-3">
      {object ? (
        <>
          <p translate="no" className="mb-1.5 text-right font-mono text-tiny text-muted">
            {t("panel>revision", { revision: revisionOf(object) })}
          </p>
          <YamlView object={object} name={`${kind} ${name}`} />
        </>
      ) : (
        <p className="text-muted">{t("panel>yamlWaiting")}</p>
      )}
    </div>
  )
}
