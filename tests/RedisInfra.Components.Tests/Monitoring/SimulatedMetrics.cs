using RedisInfra.Contract.Events;
using RedisInfra.Contract.Memory;
using RedisInfra.Model.Pods;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>
/// An hour of metrics of the deployment "cache", with one value a minute in promtool's notation. The deployment is
/// healthy until <see cref="FaultMinute"/>, when the changes of a scenario begin.
/// </summary>
internal sealed class SimulatedMetrics
{
    public const int FaultMinute = 10;
    public const int Minutes = 60;

    /// <summary>The values of a counter that rises, of a series that ends, and of the current time.</summary>
    public const string Rising = "5+5x60", Gone = "stale", Now = "600+60x60";

    private const string Namespace = "default";
    private const string EachMinute = "0+60x9";

    private readonly Dictionary<Series, (string Before, string After)> _values = [];

    /// <summary>The input_series of a promtool test.</summary>
    public IEnumerable<object> Input => _values.Select(
        entry => new { series = $"{entry.Key}", values = $"{entry.Value.Before} {entry.Value.After}" });

    /// <summary>The healthy metrics of a deployment in <see cref="AlertTests"/>.</summary>
    public static SimulatedMetrics Of(string deployment)
    {
        var metrics = new SimulatedMetrics();
        Action add = deployment switch
        {
            "standalone" => metrics.AddStandalone,
            "sentinel" => metrics.AddSentinelTopology,
            "cluster" => metrics.AddCluster,
            "twemproxy" => metrics.AddPools,
            _ => metrics.AddEnsemble,
        };
        add();
        return metrics;
    }

    /// <summary>Gives a metric another value, or other values, in these pods, or else wherever it exists.</summary>
    public SimulatedMetrics Set(string metric, object values, params string[] pods) =>
        Change(series => series.Metric == metric && (pods is [] || pods.Contains(series.Pod)), values);

    /// <summary>Adds a series that only exists since the fault.</summary>
    public SimulatedMetrics Begin(string metric, string pod, string labels, object values)
    {
        var job = _values.Keys.First(series => series.Pod == pod).Job;
        _values[new(metric, job, pod, labels)] = ("_x10", Expand(values));
        return this;
    }

    /// <summary>The servers or Sentinels in these pods don't answer their exporter.</summary>
    public SimulatedMetrics Stop(params string[] pods) =>
        Change(series => pods.Contains(series.Pod) && series.Metric.StartsWith("redis_"), Gone)
            .Change(series => pods.Contains(series.Pod) && series.Metric is ("redis_up" or AgentMetrics.Role), 0);

    /// <summary>These pods have no address, so Prometheus has no targets for them.</summary>
    public SimulatedMetrics Remove(params string[] pods) => Change(series => pods.Contains(series.Pod), Gone);

    public SimulatedMetrics RemoveAllPods() => Change(series => series.Pod is not null, Gone);

    /// <summary>Prometheus can't scrape the jobs whose names end like this.</summary>
    public SimulatedMetrics FailScrapes(string end)
    {
        Change(IsInJob, Gone);
        return Change(series => IsInJob(series) && series.Metric == "up", 0);

        bool IsInJob(Series series) => series.Job.EndsWith(end, StringComparison.Ordinal);
    }

    /// <summary>Gives a server another role, or another maxmemory-policy.</summary>
    public SimulatedMetrics Become(string pod, string role, string policy = "noeviction") =>
        Set("redis_instance_info", Gone, pod).Begin("redis_instance_info", pod, Info(role, policy), 1)
            .Set(AgentMetrics.Role, role == "master" ? 1 : 0, pod);

    public SimulatedMetrics Errors(string pod, string error, object values) =>
        Begin("redis_errors_total", pod, $"err=\"{error}\"", values);

    /// <summary>Changes a metric of kube-state-metrics for one CronJob.</summary>
    public SimulatedMetrics SetForCronJob(string metric, string cronJob, object values) =>
        Change(series => series.Metric == metric && series.Labels == $"cronjob=\"{cronJob}\"", values);

    public SimulatedMetrics FailJob(string job)
    {
        var name = $"job_name=\"{job}\"";
        _values[new("kube_job_status_start_time", "kube", null, name)] = ("_x10", Expand(600));
        _values[new("kube_job_failed", "kube", null, $"{name},condition=\"true\"")] = ("_x10", Expand(1));
        return this;
    }

    private static string Expand(object values) => values as string ?? $"{values}x{Minutes}";

    private static string Info(string role, string policy) => $"role=\"{role}\",maxmemory_policy=\"{policy}\"";

    private SimulatedMetrics Change(Func<Series, bool> isAffected, object values)
    {
        var affected = _values.Keys.Where(isAffected).ToList();
        Assert.NotEmpty(affected);
        foreach (var series in affected)
            _values[series] = (_values[series].Before, Expand(values));
        return this;
    }

    private void AddStandalone()
    {
        AddServer("cache", "cache-0", "master");
        AddVolumeAndCertificate("cache-data");
        foreach (var cronJob in (string[])["cache-backup", "cache-backup-test", "cache-backup-hold"])
        {
            var labels = $"cronjob=\"{cronJob}\"";
            Add("kube", null, labels, 0, "kube_cronjob_created", "kube_cronjob_spec_suspend");
            _values[new("kube_cronjob_status_last_schedule_time", "kube", null, labels)] = (EachMinute, Now);
            _values[new("kube_cronjob_status_last_successful_time", "kube", null, labels)] = (EachMinute, Now);
        }
    }

    private void AddSentinelTopology()
    {
        AddSet("cache", replicas: 2);
        Add("kube", null, "deployment=\"cache-proxy\"", 2, "kube_deployment_status_replicas_available");
    }

    private void AddCluster()
    {
        foreach (var shard in Enumerable.Range(0, 3))
            AddShard("cache", $"cache-{shard}", replicas: 1);
        foreach (var pod in _values.Keys.Select(series => series.Pod).Distinct().ToList())
        {
            Add("cache-metrics", pod, "", 1, "redis_cluster_state");
            Add("cache-metrics", pod, "", 3, "redis_cluster_size");
            Add("cache-metrics", pod, "", 16384, "redis_cluster_slots_assigned");
            Add("cache-metrics", pod, "", 0, "redis_cluster_slots_fail");
        }
    }

    private void AddPools()
    {
        AddServer("cache", "cache-a-0", "master");
        AddServer("cache", "cache-a-1", "master");
        AddSet("cache-b-0", replicas: 1);
        foreach (var pod in (string[])["cache-proxy-x", "cache-proxy-y"])
        {
            Add("cache-proxy-metrics", pod, "", 1, "up", "nutcracker_up");
            Add(
                "cache-proxy-metrics", pod, "", 0, "redisinfra_proxy_kills_total", "nutcracker_forward_error_total",
                "nutcracker_server_err_total", "nutcracker_server_ejects_total");
        }
    }

    private void AddEnsemble()
    {
        AddVolumeAndCertificate("data-cache-0");
        Add("cache-metrics", "cache-0", "", 1000, "leader_uptime");
        Add("cache-metrics", "cache-0", "", 2, "synced_followers");
        foreach (var pod in StatefulSetPods.Names("cache", 3))
        {
            Add("cache-metrics", pod, "", 1, "up");
            Add("cache-metrics", pod, "", 3, "quorum_size");
            Add(
                "cache-metrics", pod, "", 0, "outstanding_requests", "fsynctime_sum", "fsynctime_count",
                "updatelatency_sum", "updatelatency_count");
        }
    }

    private void AddSet(string name, int replicas)
    {
        AddShard(name, name, replicas);
        var job = $"{name}-sentinel-metrics";
        foreach (var pod in StatefulSetPods.Names($"{name}-sentinel", 3))
        {
            Add(job, pod, "", 1, "up", "redis_up");
            Add(job, pod, "", 3, "redis_sentinel_master_ok_sentinels");
            Add(job, pod, "master_address=\"first\"", 1, "redis_sentinel_master_status");
        }
    }

    /// <summary>The first pod is the master.</summary>
    private void AddShard(string component, string shard, int replicas)
    {
        var job = $"{component}-metrics";
        var pods = StatefulSetPods.Names(shard, 1 + replicas);
        AddServer(component, pods[0], "master");
        Add(job, pods[0], "", replicas, "redis_connected_slaves");
        Add(job, pods[0], "", 0, "redis_master_repl_offset", "redis_replica_resyncs_full");
        Add(
            job, pods[0], "slave_state=\"online\"", 0, "redis_connected_slave_lag_seconds",
            "redis_connected_slave_offset_bytes");
        foreach (var pod in pods.Skip(1))
        {
            AddServer(component, pod, "slave");
            Add(job, pod, "", 1, "redis_master_link_up");
        }
    }

    private void AddServer(string component, string pod, string role)
    {
        var job = $"{component}-metrics";
        Add(job, pod, "", 1, "up", "redis_up", "redis_rdb_last_bgsave_status", "redis_aof_last_write_status");
        Add(job, pod, Info(role, "noeviction"), 1, "redis_instance_info");
        Add(job, pod, "", 100, "redis_memory_max_bytes");
        Add(job, pod, "", 50, "redis_memory_used_bytes");
        Add(job, pod, "db=\"db0\"", 0, "redis_db_keys_expiring");
        Add(
            job, pod, "", 0, "redis_loading_dump_file", "redis_mem_not_counted_for_eviction_bytes",
            "redis_rejected_connections_total");

        var agents = $"{component}-agents";
        Add(agents, pod, "", 1, "up");
        Add(agents, pod, "role=\"master\"", role == "master" ? 1 : 0, AgentMetrics.Role);
        Add(agents, pod, "", 0, GuardMetrics.SlowedSeconds, GuardMetrics.SavesGivenUp);

        // An agent reports 0 for "never", but the time of a promtool test begins at 0, too.
        Add(agents, pod, "", -1_000_000, AgentMetrics.LastFailover);
        Add(agents, pod, "", 0, AgentMetrics.AwaitsMaster);
    }

    private void AddVolumeAndCertificate(string pvc)
    {
        var labels = $"persistentvolumeclaim=\"{pvc}\"";
        Add("kubelet", null, labels, 100, "kubelet_volume_stats_capacity_bytes");
        Add("kubelet", null, labels, 80, "kubelet_volume_stats_available_bytes");
        Add("issuer", null, "name=\"cache-certificate\"", 86400, "certmanager_certificate_renewal_timestamp_seconds");
    }

    private void Add(string job, string? pod, string labels, int value, params string[] metrics)
    {
        foreach (var metric in metrics)
            _values[new(metric, job, pod, labels)] = ($"{value}x{FaultMinute - 1}", Expand(value));
    }

    private sealed record Series(string Metric, string Job, string? Pod, string Labels)
    {
        public override string ToString()
        {
            var pod = Pod is null ? "" : $"pod=\"{Pod}\",";
            return $"{Metric}{{namespace=\"{Namespace}\",job=\"{Job}\",{pod}{Labels}}}";
        }
    }
}
