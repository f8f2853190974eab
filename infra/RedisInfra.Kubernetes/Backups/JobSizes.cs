using System.Text.Json.Nodes;
using RedisInfra.Contract.Backups;

namespace RedisInfra.Kubernetes.Backups;

/// <summary>Changes the deadline and the disk space in the spec of a Job.</summary>
internal static class JobSizes
{
    /// <summary>Sets the same fields as the components do when they declare a Job.</summary>
    public static void Apply(JsonNode spec, JsonObject agent, JobSize size)
    {
        spec["activeDeadlineSeconds"] = (long)size.Deadline.TotalSeconds;
        agent.At("resources", "requests")?[JobSize.DiskResource] = JobSize.QuantityOf(size.DiskRequest);
        agent.At("resources", "limits")?[JobSize.DiskResource] = JobSize.QuantityOf(size.DiskLimit);
        var scratch = spec.At("template", "spec", "volumes").Items()
            .FirstOrDefault(volume => volume["name"].Text() == BackupLayout.ScratchVolume);
        scratch.At("emptyDir")?["sizeLimit"] = JobSize.QuantityOf(size.DiskLimit);
    }
}
