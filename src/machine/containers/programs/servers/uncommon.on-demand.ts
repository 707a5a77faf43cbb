import { agnhostConversion } from "../agnhost/conversion-webhook.ts"
import { guestbook } from "../agnhost/guestbook.ts"
import { nettest } from "../agnhost/nettest.ts"
import { porter } from "../agnhost/porter.ts"
import { rawHostname } from "../agnhost/raw-hostname.ts"
import { grpcHealth, netexec } from "../agnhost/servers.ts"
import { agnhostWebhook } from "../agnhost/webhook.ts"
import { gatewayProxy } from "../gateway/proxy.ts"
import { mysql } from "../sql/mysql-server.ts"
import { echoserver, whoami } from "./echo.ts"
import { haproxy } from "./haproxy.ts"
import { phpGuestbook } from "./php-guestbook.ts"
import { votingResult, votingVote, votingWorker } from "./voting-app.ts"
import { wordpress } from "./wordpress.ts"
import { mongod } from "../mongo/server.ts"
import { samples } from "../samples/index.ts"

const handlers = {
  agnhostConversion,
  agnhostWebhook,
  echoserver,
  gatewayProxy,
  grpcHealth,
  guestbook,
  haproxy,
  mongod,
  mysql,
  netexec,
  nettest,
  porter,
  rawHostname,
  phpGuestbook,
  votingResult,
  votingVote,
  votingWorker,
  whoami,
  wordpress,
  ...samples,
}

export type UncommonHandlers = typeof handlers

export const loadUncommonHandlers = (): UncommonHandlers => handlers
