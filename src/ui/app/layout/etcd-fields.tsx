import type { JsonObject } from "../../../core/base/json.ts"
import { useText } from "../../widgets/text.ts"

const externalSizes = [1, 3, 5]

/** The topology fields of an external etcd; none for a stacked one. */
export function etcdOf(form: FormData): JsonObject {
  const members = Number(form.get("etcd"))
  return members > 0 ? { etcdTopology: "external", etcd: members } : {}
}

/** The New cluster dialog's choice of where etcd runs. */
export function EtcdFields() {
  const t = useText()
  return (
    <label className="col-span-2 grid gap-1 text-small text-muted">
      {t("cluster>etcd")}
      <select
        name="etcd"
        defaultValue={0}
        className="w-full rounded-card border border-line bg-canvas px-2 py-1 text-text"
        data-testid="fresh-etcd"
      >
        <option value={0}>{t("cluster>etcdStacked")}</option>
        {externalSizes.map((count) => (
          <option key={count} value={count}>
            {t("cluster>etcdExternal", { count })}
          </option>
        ))}
      </select>
    </label>
  )
}
