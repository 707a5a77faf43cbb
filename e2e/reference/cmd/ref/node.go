package main

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	cadvisorv1 "github.com/google/cadvisor/info/v1"
	cadvisorv2 "github.com/google/cadvisor/info/v2"
	"github.com/spf13/cobra"
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	cri "k8s.io/cri-api/pkg/apis/runtime/v1"
	critest "k8s.io/cri-api/pkg/apis/testing"
	cadvisor "k8s.io/kubernetes/pkg/kubelet/cadvisor/testing"
	"k8s.io/kubernetes/pkg/kubelet/cm"
	"k8s.io/kubernetes/pkg/kubemark"
	"k8s.io/utils/exec"
)

// newNodeCommand runs a real kubelet on a fake machine and container runtime. Containers change state after the
// configured delays, but run no processes.
func newNodeCommand() *cobra.Command {
	var kubeconfig, name, root string
	var port, maxPods int
	var labels map[string]string
	c := &cobra.Command{Use: "node", RunE: func(cmd *cobra.Command, _ []string) error {
		return runNode(cmd.Context(), kubeconfig, name, root, port, maxPods, labels)
	}}
	c.Flags().StringVar(&kubeconfig, "kubeconfig", "", "the node's own kubeconfig")
	c.Flags().StringVar(&name, "name", "", "node name")
	c.Flags().StringVar(&root, "root", "", "folder for this node's files")
	c.Flags().IntVar(&port, "port", 0, "kubelet port, loopback only")
	c.Flags().IntVar(&maxPods, "max-pods", 110, "pod capacity")
	c.Flags().StringToStringVar(&labels, "node-labels", nil, "labels to register with")
	return c
}

func runNode(ctx context.Context, kubeconfig, name, root string, port, maxPods int, labels map[string]string) error {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return err
	}
	config.UserAgent = "kubelet"
	config.QPS, config.Burst = 50, 100
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return err
	}
	beat := *config
	beat.QPS, beat.Timeout = -1, 10*time.Second
	heartbeat, err := kubernetes.NewForConfig(&beat)
	if err != nil {
		return err
	}
	os.Setenv("TMPDIR", root)
	flags, kubelet := kubemark.GetHollowKubeletConfig(&kubemark.HollowKubeletOptions{
		NodeName: name, KubeletPort: port, MaxPods: maxPods, NodeLabels: labels,
	})
	kubelet.Address = "127.0.0.1"
	kubelet.ClusterDNS = []string{"10.96.0.10"}
	kubelet.ClusterDomain = "cluster.local"
	kubelet.EnableControllerAttachDetach = true
	kubelet.SyncFrequency.Duration = time.Minute // the kubelet's default; kubemark sets 10 s
	kubelet.ImageGCHighThresholdPercent = 100    // disables image garbage collection and its ImageGCFailed events
	images := &imageStore{FakeImageService: critest.NewFakeImageService()}
	runtime := &machine{FakeRuntimeService: critest.NewFakeRuntimeService(), commands: map[string][]string{}, flags: filepath.Join(root, "..", "..", "flags"), logs: map[string]string{}}
	hollow := kubemark.NewHollowKubelet(flags, kubelet, client, heartbeat, &hardware{cadvisor.Fake{NodeName: name}}, images, runtime, cm.NewStubContainerManager())
	hollow.KubeletDeps.Recorder = nil
	hollow.KubeletDeps.EventClient = client.CoreV1()
	hollow.KubeletDeps.ProbeManager = switches{flags: runtime.flags}
	if os.Getenv("PROBES") == "real" {
		hollow.KubeletDeps.ProbeManager = nil
	}
	hollow.Run(ctx)
	return nil
}

// hardware reports 4 cores and 8 GiB with a 100 GiB disk.
type hardware struct{ cadvisor.Fake }

func (h *hardware) MachineInfo() (*cadvisorv1.MachineInfo, error) {
	return &cadvisorv1.MachineInfo{NumCores: 4, MemoryCapacity: 8 << 30, MachineID: h.NodeName, SystemUUID: h.NodeName, BootID: h.NodeName}, nil
}

func (h *hardware) VersionInfo() (*cadvisorv1.VersionInfo, error) {
	return &cadvisorv1.VersionInfo{KernelVersion: "6.12.48+deb13-amd64", ContainerOsVersion: "Debian GNU/Linux 13 (trixie)"}, nil
}

func disk() (cadvisorv2.FsInfo, error) {
	return cadvisorv2.FsInfo{Timestamp: time.Now(), Device: "/dev/vda1", Mountpoint: "/", Capacity: 100 << 30, Available: 80 << 30, Usage: 20 << 30}, nil
}
func (h *hardware) ImagesFsInfo(context.Context) (cadvisorv2.FsInfo, error)    { return disk() }
func (h *hardware) RootFsInfo() (cadvisorv2.FsInfo, error)                     { return disk() }
func (h *hardware) ContainerFsInfo(context.Context) (cadvisorv2.FsInfo, error) { return disk() }
func (h *hardware) GetDirFsInfo(string) (cadvisorv2.FsInfo, error)             { return disk() }

func delay(name string) {
	if ms, _ := strconv.Atoi(os.Getenv(name)); ms > 0 {
		time.Sleep(time.Duration(ms) * time.Millisecond)
	}
}

// imageStore pulls after FAKE_PULL_MS and refuses names that contain "does-not-exist" or the tag "nope".
type imageStore struct{ *critest.FakeImageService }

func (s *imageStore) PullImage(ctx context.Context, image *cri.ImageSpec, auth *cri.AuthConfig, sandbox *cri.PodSandboxConfig) (string, error) {
	delay("FAKE_PULL_MS")
	if strings.Contains(image.Image, "does-not-exist") || strings.HasSuffix(image.Image, ":nope") {
		return "", fmt.Errorf("rpc error: code = NotFound desc = failed to pull and unpack image %q: failed to resolve reference %q: %s: not found", image.Image, image.Image, image.Image)
	}
	return s.FakeImageService.PullImage(ctx, image, auth, sandbox)
}

// machine is the fake container runtime.
type machine struct {
	*critest.FakeRuntimeService
	lock     sync.Mutex
	network  netip.Prefix
	next     netip.Addr
	commands map[string][]string
	logs     map[string]string
	flags    string
}

func (m *machine) Version(context.Context, string) (*cri.VersionResponse, error) {
	return &cri.VersionResponse{Version: "0.1.0", RuntimeName: "containerd", RuntimeVersion: "2.1.4", RuntimeApiVersion: "v1"}, nil
}

// Status reports the network as not ready until the node has a Pod CIDR, as a CNI plugin does.
func (m *machine) Status(context.Context, bool) (*cri.StatusResponse, error) {
	m.lock.Lock()
	defer m.lock.Unlock()
	network := &cri.RuntimeCondition{Type: cri.NetworkReady, Status: m.network.IsValid()}
	if !network.Status {
		network.Reason, network.Message = "NetworkPluginNotReady", "Network plugin returns error: cni plugin not initialized"
	}
	return &cri.StatusResponse{Status: &cri.RuntimeStatus{Conditions: []*cri.RuntimeCondition{{Type: cri.RuntimeReady, Status: true}, network}}}, nil
}

func (m *machine) UpdateRuntimeConfig(ctx context.Context, config *cri.RuntimeConfig) error {
	if p, err := netip.ParsePrefix(config.GetNetworkConfig().GetPodCidr()); err == nil {
		m.lock.Lock()
		m.network, m.next = p, p.Addr().Next()
		m.lock.Unlock()
	}
	return m.FakeRuntimeService.UpdateRuntimeConfig(ctx, config)
}

func (m *machine) RunPodSandbox(ctx context.Context, config *cri.PodSandboxConfig, handler string) (string, error) {
	delay("FAKE_SANDBOX_MS")
	id, err := m.FakeRuntimeService.RunPodSandbox(ctx, config, handler)
	if err != nil {
		return id, err
	}
	m.lock.Lock()
	ip := ""
	if m.network.IsValid() && config.GetLinux().GetSecurityContext().GetNamespaceOptions().GetNetwork() == cri.NamespaceMode_POD {
		m.next = m.next.Next()
		ip = m.next.String()
	}
	m.lock.Unlock()
	m.Lock()
	m.Sandboxes[id].Network.Ip = ip
	m.Unlock()
	return id, nil
}

func (m *machine) CreateContainer(ctx context.Context, sandbox string, config *cri.ContainerConfig, sandboxConfig *cri.PodSandboxConfig) (string, error) {
	id, err := m.FakeRuntimeService.CreateContainer(ctx, sandbox, config, sandboxConfig)
	if err == nil {
		m.lock.Lock()
		m.commands[id] = append(append([]string{}, config.Command...), config.Args...)
		m.logs[id] = filepath.Join(sandboxConfig.LogDirectory, config.LogPath)
		m.lock.Unlock()
		m.Lock()
		m.Containers[id].LogPath = m.logs[id]
		m.Unlock()
	}
	return id, err
}

func (m *machine) StartContainer(ctx context.Context, id string) error {
	delay("FAKE_START_MS")
	if err := m.FakeRuntimeService.StartContainer(ctx, id); err != nil {
		return err
	}
	m.lock.Lock()
	command, log := m.commands[id], m.logs[id]
	m.lock.Unlock()
	output(log, command)
	if ends, after, code := program(command); ends {
		time.AfterFunc(after, func() { m.exit(id, code) })
	}
	return nil
}

func (m *machine) exit(id string, code int32) {
	m.Lock()
	defer m.Unlock()
	c, ok := m.Containers[id]
	if !ok || c.State != cri.ContainerState_CONTAINER_RUNNING {
		return
	}
	c.State, c.FinishedAt, c.ExitCode, c.Reason = cri.ContainerState_CONTAINER_EXITED, time.Now().UnixNano(), code, "Completed"
	if code != 0 {
		c.Reason = "Error"
	}
}

func (m *machine) running(id string) bool {
	m.Lock()
	defer m.Unlock()
	c, ok := m.Containers[id]
	return ok && c.State == cri.ContainerState_CONTAINER_RUNNING
}

// StopContainer kills a shell or sleep only after the grace period, because as PID 1 they ignore SIGTERM.
func (m *machine) StopContainer(ctx context.Context, id string, grace int64) error {
	m.lock.Lock()
	command := m.commands[id]
	m.lock.Unlock()
	code := int32(0)
	if len(command) > 0 && (command[0] == "sleep" || strings.HasSuffix(command[0], "sh")) {
		for end := time.Now().Add(time.Duration(grace) * time.Second); m.running(id) && time.Now().Before(end); {
			time.Sleep(20 * time.Millisecond)
		}
		code = 137
	} else {
		delay("FAKE_STOP_MS")
	}
	m.exit(id, code)
	return nil
}

var (
	sleeps = regexp.MustCompile(`sleep (\d+)`)
	exits  = regexp.MustCompile(`exit (\d+)`)
	echoes = regexp.MustCompile(`echo ["']?([^"';&|]*)`)
)

// program predicts whether a command exits, when, and with which code. It recognizes only a few common forms.
func program(command []string) (ends bool, after time.Duration, code int32) {
	if len(command) == 0 {
		return false, 0, 0
	}
	text := strings.Join(command, " ")
	if strings.Contains(text, "while ") || strings.Contains(text, "tail -f") {
		return false, 0, 0
	}
	for _, m := range sleeps.FindAllStringSubmatch(text, -1) {
		n, _ := strconv.Atoi(m[1])
		after, ends = after+time.Duration(n)*time.Second, true
	}
	if m := exits.FindStringSubmatch(text); m != nil {
		n, _ := strconv.Atoi(m[1])
		code, ends = int32(n), true
	}
	switch filepath.Base(command[0]) {
	case "false":
		return true, 0, 1
	case "true", "echo", "date", "perl", "cat", "ls", "env", "printenv":
		ends = true
	case "sh", "bash":
		ends = ends || len(command) > 2
	}
	return ends, after, code
}

func output(log string, command []string) {
	if log == "" || os.MkdirAll(filepath.Dir(log), 0o755) != nil {
		return
	}
	f, err := os.OpenFile(log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return
	}
	defer f.Close()
	for _, m := range echoes.FindAllStringSubmatch(strings.Join(command, " "), -1) {
		fmt.Fprintf(f, "%s stdout F %s\n", time.Now().UTC().Format(time.RFC3339Nano), strings.TrimSpace(m[1]))
	}
}

// ExecSync handles exec probes. A command such as `cat NAME` fails unless NAME is in the flags folder.
func (m *machine) ExecSync(_ context.Context, id string, command []string, _ time.Duration) ([]byte, []byte, error) {
	last := filepath.Base(command[len(command)-1])
	switch filepath.Base(command[0]) {
	case "cat", "test", "ls", "stat":
		if _, err := os.Stat(filepath.Join(m.flags, last)); err != nil {
			return nil, []byte(fmt.Sprintf("%s: can't open '%s': No such file or directory\n", command[0], command[len(command)-1])), exec.CodeExitError{Err: errors.New("command terminated with exit code 1"), Code: 1}
		}
	case "false":
		return nil, nil, exec.CodeExitError{Err: errors.New("command terminated with exit code 1"), Code: 1}
	}
	return nil, nil, nil
}

// switches replaces the probe manager. A running container is ready unless the flags folder has a file named
// "notready-NAMESPACE-POD".
type switches struct{ flags string }

func (switches) AddPod(context.Context, *v1.Pod)      {}
func (switches) StopLivenessAndStartup(*v1.Pod)       {}
func (switches) RemovePod(*v1.Pod)                    {}
func (switches) CleanupPods(map[types.UID]sets.Empty) {}
func (s switches) UpdatePodStatus(_ context.Context, pod *v1.Pod, status *v1.PodStatus) {
	_, err := os.Stat(filepath.Join(s.flags, "notready-"+pod.Namespace+"-"+pod.Name))
	yes := true
	for i := range status.ContainerStatuses {
		c := &status.ContainerStatuses[i]
		running := c.State.Running != nil
		c.Ready = running && err != nil
		if running {
			c.Started = &yes
		}
	}
	for i := range status.InitContainerStatuses {
		c := &status.InitContainerStatuses[i]
		if c.State.Running != nil {
			c.Started = &yes
			c.Ready = true
		}
		if c.State.Terminated != nil && c.State.Terminated.ExitCode == 0 {
			c.Ready = true
		}
	}
}
