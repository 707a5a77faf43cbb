import type { CloudVolumeView } from "../../../worker/protocol/protocol.ts"
import { useText } from "../../widgets/text.ts"
import { Facts, Section } from "../../widgets/section.tsx"

/** The cloud's disks and file shares, including those that no PersistentVolume refers to any more. */
export function CloudVolumes({ volumes }: { readonly volumes: readonly CloudVolumeView[] }) {
  const t = useText()
  const describe = ({ size, zone, attachedTo }: CloudVolumeView): string =>
    t(`panel>volumes>${zone === "" ? "share" : attachedTo === "" ? "detached" : "attached"}`, {
      size,
      zone,
      attachedTo,
    })
  return (
    <Section title={t("panel>volumes>title")}>
      {volumes.length === 0 ? (
        <p className="text-muted">{t("panel>volumes>none")}</p>
      ) : (
        <Facts rows={volumes.map((volume) => [volume.id, describe(volume)])} />
      )}
    </Section>
  )
}
