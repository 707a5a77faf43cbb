import { ArrowUpFromLine } from "lucide-react"
import type { HostView } from "../../../worker/protocol/protocol.ts"
import { applyFirstExample } from "../../tools/editor/load-example.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useText } from "../../widgets/text.ts"
import { Button } from "../../widgets/button.tsx"

const lacksApiServer = ({ processes }: HostView): boolean =>
  processes.some(({ name, condition }) => name === "kube-apiserver" && condition === "stopped")

/** Suggests the first step in an empty cluster, on one line. */
export function Hint({ className }: { readonly className: string }) {
  const t = useText()
  const firstMachine = useWorld(({ hosts, nodes }) =>
    nodes.size === 0 ? [...hosts.values()].find(lacksApiServer)?.name : undefined,
  )
  // With a manual setup there is no API server to apply an example to.
  if (firstMachine !== undefined)
    return (
      <p className={`compact:text-small ${className}`} data-testid="hint">
        <strong className="font-semibold">{t("hint>noCluster")} </strong>
        <TextWithCode text={t("hint>kubeadm", { host: firstMachine })} />
      </p>
    )
  return (
    <div className="@container flex w-full shrink-0 justify-center">
      <div
        className={`pointer-events-auto flex items-center gap-3 compact:gap-2 @max-[440px]:flex-wrap ${className}`}
        data-testid="hint"
      >
        <p className="min-w-0 flex-1 compact:text-small @max-[440px]:basis-full">
          <strong className="font-semibold @max-[1020px]:hidden">{t("hint>empty")} </strong>
          {t("hint>next")}
        </p>
        <Button
          icon={ArrowUpFromLine}
          title={t("editor>applyHint")}
          variant="primary"
          className="shrink-0"
          onClick={() => void applyFirstExample()}
          data-testid="hint-apply"
        >
          {t("hint>apply")}
        </Button>
      </div>
    </div>
  )
}
