using System.Text.Json;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A <see cref="Model.Preflight.PreflightSpec"/> in which each value and each item of a list is an input of its own.
/// One unknown value would make a whole record unknown, but a preview must still check all the other values.
/// </summary>
internal sealed class PreflightArgs : ResourceArgs
{
    [Input("subject")]
    public Input<string>? Subject { get; set; }

    [Input("service")]
    public Input<string>? Service { get; set; }

    [Input("pods")]
    public Input<string>? Pods { get; set; }

    [Input("selectors")]
    public InputList<JsonElement> Selectors { get; } = new();

    [Input("podLabels")]
    public InputMap<string>? PodLabels { get; set; }

    [Input("monitoringNamespace")]
    public Input<string>? MonitoringNamespace { get; set; }

    [Input("isNamespaceDeclared")]
    public Input<bool>? IsNamespaceDeclared { get; set; }

    [Input("createsNamespace")]
    public Input<bool>? CreatesNamespace { get; set; }

    [Input("images")]
    public InputList<JsonElement> Images { get; } = new();

    [Input("immutable")]
    public InputMap<string> Immutable { get; } = new();

    [Input("sizes")]
    public InputMap<int> Sizes { get; } = new();

    [Input("clusterDomain")]
    public Input<string>? ClusterDomain { get; set; }

    [Input("claims")]
    public InputList<JsonElement> Claims { get; } = new();

    [Input("nfs")]
    public InputList<JsonElement>? Nfs { get; set; }

    [Input("places")]
    public InputList<JsonElement> Places { get; } = new();

    [Input("scheduling")]
    public Input<JsonElement>? Scheduling { get; set; }

    [Input("sentinels")]
    public InputJson? Sentinels { get; set; }

    [Input("members")]
    public InputJson? Members { get; set; }

    [Input("nodePorts")]
    public InputList<JsonElement> NodePorts { get; } = new();

    [Input("certificates")]
    public InputList<JsonElement> Certificates { get; } = new();

    [Input("rules")]
    public InputList<JsonElement> Rules { get; } = new();
}
